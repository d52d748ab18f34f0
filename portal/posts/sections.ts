/** Staircases show in the flats' names, as what comes before the last number: `A` in `A 12`, `Stiege 2` in `Stiege 2/14`. */
export function findSections<Flat extends { unitName: string }>(
  flats: readonly Flat[],
): [string, Flat[]][] {
  const sections = new Map<string, Flat[]>();
  for (const flat of flats) {
    const parts = [...flat.unitName.matchAll(/\p{L}+|\d+/gu)];
    const before = parts[parts.findLastIndex(([part]) => /\d/.test(part)) - 1];
    if (!before) continue;
    const name = flat.unitName.slice(0, before.index + before[0].length);
    sections.set(name, [...(sections.get(name) ?? []), flat]);
  }
  return [...sections].filter(([, { length }]) => length > 1 && length < flats.length);
}

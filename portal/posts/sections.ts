/** What comes before the last number: `A` in `A 12`, `Stiege 2` in `Stiege 2/14`. */
function findPrefix(name: string): string | undefined {
  const parts = [...name.matchAll(/\p{L}+|\d+/gu)];
  const before = parts[parts.findLastIndex(([part]) => /\d/.test(part)) - 1];
  return before && name.slice(0, before.index + before[0].length);
}

/** Groups flats by their staircase. Where none is entered, it shows in their names. */
export function findSections<
  Flat extends { unitName: string; staircase?: string | null },
>(flats: readonly Flat[]): [string, Flat[]][] {
  const sections = new Map<string, Flat[]>();
  for (const flat of flats) {
    const name = flat.staircase ?? findPrefix(flat.unitName);
    if (!name) continue;
    sections.set(name, [...(sections.get(name) ?? []), flat]);
  }
  return [...sections].filter(([, { length }]) => length > 1 && length < flats.length);
}

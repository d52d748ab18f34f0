/** Returns the part of a flat's name before its last number: `A` for `A 12`, and `Stiege 2` for `Stiege 2/14`. */
function findPrefix(name: string): string | undefined {
  const parts = [...name.matchAll(/\p{L}+|\d+/gu)];
  const precedingPart = parts[parts.findLastIndex(([part]) => /\d/.test(part)) - 1];
  return precedingPart && name.slice(0, precedingPart.index + precedingPart[0].length);
}

/**
 * Groups flats by staircase. A flat without a staircase is grouped by the prefix of its name. Groups that contain only
 * one flat, or all flats, are left out.
 */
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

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

/** Returns whether the chosen flats include all flats of a staircase or floor that has more than one flat. */
export function coversWholeArea(
  flats: readonly {
    unitId: string;
    unitName: string;
    staircase?: string | null;
    floor: number | null;
  }[],
  chosenIds: readonly string[],
): boolean {
  const chosen = new Set(chosenIds);
  const floors = [...new Set(flats.flatMap(({ floor }) => floor ?? []))].map((floor) =>
    flats.filter((flat) => flat.floor === floor),
  );
  return [flats, ...floors, ...findSections(flats).map(([, section]) => section)].some(
    (area) => area.length > 1 && area.every(({ unitId }) => chosen.has(unitId)),
  );
}

/** Whom an announcement is meant for. Pure. */
import type { Household } from "../api/api.ts";

export interface Addressee {
  key: string;
  flat: Household;
  /** undefined: nobody is listed for the flat. */
  person: Household["people"][number] | undefined;
}

/** @param unitIds undefined: all flats */
export const listAddressees = (
  flats: readonly Household[],
  unitIds: readonly string[] | undefined,
): Addressee[] =>
  flats
    .filter(({ unitId }) => unitIds?.includes(unitId) ?? true)
    .flatMap((flat) => {
      const present = flat.people.filter(
        ({ status }) => status !== "left" && status !== "upcoming",
      );
      return (present.length > 0 ? present : [undefined]).map((person, at) => ({
        key: `${flat.unitId}/${at}`,
        flat,
        person,
      }));
    });

/** An emergency is also mailed to the addresses on the contact list. */
export const isReachable = (person: Addressee["person"], isEmergency: boolean): boolean =>
  person?.status === "joined" || (isEmergency && !!person?.email);

/** Staircases show in the flats' names, as what comes before the last number: `A` in `A 12`, `Stiege 2` in `Stiege 2/14`. */
export function findSections(flats: readonly Household[]): [string, Household[]][] {
  const sections = new Map<string, Household[]>();
  for (const flat of flats) {
    const parts = [...flat.unitName.matchAll(/\p{L}+|\d+/gu)];
    const before = parts[parts.findLastIndex(([part]) => /\d/.test(part)) - 1];
    if (!before) continue;
    const name = flat.unitName.slice(0, before.index + before[0].length);
    sections.set(name, [...(sections.get(name) ?? []), flat]);
  }
  return [...sections].filter(([, { length }]) => length > 1 && length < flats.length);
}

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

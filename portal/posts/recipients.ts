/** Functions that determine whom an announcement addresses, and who of them can be reached. They send no requests. */
import type { Household } from "../api/api.ts";

export interface Addressee {
  key: string;
  flat: Household;
  /** The addressed person, or undefined if nobody is listed for the flat. */
  person: Household["people"][number] | undefined;
}

/**
 * Returns one addressee for each current occupant of the chosen flats. A flat without occupants gets one addressee
 * without a person.
 * @param unitIds the chosen flats, or undefined for all flats
 */
export const listAddressees = (
  flats: readonly Household[],
  unitIds: readonly string[] | undefined,
): Addressee[] =>
  flats
    .filter(({ unitId }) => unitIds?.includes(unitId) ?? true)
    .flatMap((flat) => {
      const occupants = flat.people.filter(
        ({ status }) => status !== "left" && status !== "upcoming",
      );
      return (occupants.length > 0 ? occupants : [undefined]).map((person, index) => ({
        key: `${flat.unitId}/${index}`,
        flat,
        person,
      }));
    });

/**
 * Returns whether an announcement reaches the person. Normally they must have joined the portal, but an emergency is
 * also emailed to the addresses on the contact list.
 */
export const isReachable = (person: Addressee["person"], isEmergency: boolean): boolean =>
  person?.status === "joined" || (isEmergency && !!person?.email);

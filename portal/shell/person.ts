/** The logged-in user and the building that they have selected, as a context for all views. */
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Building, User } from "../api/api.ts";

export interface Person {
  me: User;
  /** The buildings in which the user lives or works. An administrator has all buildings. */
  buildings: readonly Building[];
  /** The selected building. It is undefined if the user has no building. */
  building: Building | undefined;
  selectBuilding(buildingId: string): void;
  /** Whether the user lives in the selected building. */
  isResident: boolean;
  /** Whether the user is a caretaker or manager of the selected building. An administrator counts as a manager. */
  isStaff: boolean;
  isManager: boolean;
  isProvider: boolean;
}

const STORAGE_KEY = "residents.building";

export const getRememberedBuilding = (): string | null =>
  localStorage.getItem(STORAGE_KEY);
export const rememberBuilding = (id: string): void =>
  localStorage.setItem(STORAGE_KEY, id);

export const isAdmin = ({ roles }: User): boolean =>
  roles.some(({ role }) => role === "admin");

export const manages = ({ roles }: User, buildingId: string | undefined): boolean =>
  roles.some(
    (grant) =>
      grant.role === "admin" ||
      (grant.role === "manager" && grant.buildingId === buildingId),
  );

export const worksIn = (me: User, buildingId: string | undefined): boolean =>
  manages(me, buildingId) ||
  me.roles.some((grant) => grant.role === "staff" && grant.buildingId === buildingId);

export function buildPerson(
  me: User,
  buildings: readonly Building[],
  chosenId: string | null,
  selectBuilding: Person["selectBuilding"],
): Person {
  const building = buildings.find(({ id }) => id === chosenId) ?? buildings[0];
  return {
    me,
    buildings,
    building,
    selectBuilding,
    isResident: me.memberships.some(({ buildingId }) => buildingId === building?.id),
    isStaff: building !== undefined && worksIn(me, building.id),
    isManager: building !== undefined && manages(me, building.id),
    isProvider: me.roles.some(({ role }) => role === "provider"),
  };
}

export const PersonContext = createContext<Person | undefined>(undefined);

export const usePerson = (): Person => useContext(PersonContext) as Person;

/**
 * Returns the selected building. Use it only in views that are declared with `needsBuilding`, where a building is
 * guaranteed.
 */
export const useBuilding = (): Building => usePerson().building as Building;

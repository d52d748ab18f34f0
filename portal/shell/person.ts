/** Who is logged in, and the building that they look at. */
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Building, User } from "../api/api.ts";

export interface Person {
  me: User;
  /** Those in which they live or work. */
  buildings: readonly Building[];
  /** The chosen one. undefined: they have none. */
  building: Building | undefined;
  choose(buildingId: string): void;
  /** In the chosen building. */
  isResident: boolean;
  /** A caretaker or manager of the chosen building. */
  isStaff: boolean;
  isManager: boolean;
  isProvider: boolean;
}

const CHOSEN = "residents.building";

export const rememberedBuilding = (): string | null => localStorage.getItem(CHOSEN);
export const rememberBuilding = (id: string): void => localStorage.setItem(CHOSEN, id);

export const isAdmin = ({ roles }: User): boolean =>
  roles.some(({ role }) => role === "admin");

export const manages = ({ roles }: User, buildingId: string | undefined): boolean =>
  roles.some(
    (one) =>
      one.role === "admin" || (one.role === "manager" && one.buildingId === buildingId),
  );

export const worksIn = (me: User, buildingId: string | undefined): boolean =>
  manages(me, buildingId) ||
  me.roles.some((one) => one.role === "staff" && one.buildingId === buildingId);

export function personOf(
  me: User,
  buildings: readonly Building[],
  chosen: string | null,
  choose: Person["choose"],
): Person {
  const building = buildings.find(({ id }) => id === chosen) ?? buildings[0];
  return {
    me,
    buildings,
    building,
    choose,
    isResident: me.memberships.some(({ buildingId }) => buildingId === building?.id),
    isStaff: building !== undefined && worksIn(me, building.id),
    isManager: building !== undefined && manages(me, building.id),
    isProvider: me.roles.some(({ role }) => role === "provider"),
  };
}

export const PersonContext = createContext<Person | undefined>(undefined);

export const usePerson = (): Person => useContext(PersonContext) as Person;

/** For views that are declared with `inBuilding`. */
export const useBuilding = (): Building => usePerson().building as Building;

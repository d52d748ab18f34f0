/**
 * The directory: this service's own copy of each person's name, roles and residencies. It is built from the events of
 * the `iam` and `residency` services.
 */

import { can } from "#shared/access/rights";
import type { Role } from "#shared/actor";
import { formerResident } from "#shared/directory/names";
import type { AudienceRole } from "../texts/audience.ts";

export interface StoredResidency {
  residencyId: string;
  buildingId: string;
  unitId: string;
  /** `waiting` means that the person says they live in the unit, but no manager has verified that yet. */
  state: "waiting" | "verified" | "ended";
  version: number;
}
export interface StoredRole {
  role: Role;
  /** The building in which the role applies, or null for a platform-wide role such as `admin`. */
  buildingId: string | null;
  granted: boolean;
  version: number;
}
export interface PersonDoc {
  /** The person's user id. */
  _id: string;
  displayName: string;
  nameVersion: number;
  deleted: boolean;
  residencies: StoredResidency[];
  roles: StoredRole[];
}
export type PeopleById = ReadonlyMap<string, PersonDoc>;

export const newPerson = (userId: string): PersonDoc => ({
  _id: userId,
  displayName: "",
  nameVersion: 0,
  deleted: false,
  residencies: [],
  roles: [],
});

/**
 * Returns a copy of the person in which the residency is added or updated. Events may arrive out of order, so the
 * update is ignored unless its version is higher than the stored residency's version.
 */
export function withResidency(person: PersonDoc, update: StoredResidency): PersonDoc {
  const storedEntry = person.residencies.find(
    ({ residencyId }) => residencyId === update.residencyId,
  );
  if (person.deleted || (storedEntry && storedEntry.version >= update.version))
    return person;
  return {
    ...person,
    residencies: [
      ...person.residencies.filter((residency) => residency !== storedEntry),
      update,
    ],
  };
}

export function withRole(person: PersonDoc, update: StoredRole): PersonDoc {
  const storedEntry = person.roles.find(
    ({ role, buildingId }) => role === update.role && buildingId === update.buildingId,
  );
  if (person.deleted || (storedEntry && storedEntry.version >= update.version))
    return person;
  return {
    ...person,
    roles: [...person.roles.filter((entry) => entry !== storedEntry), update],
  };
}

export function withName(
  person: PersonDoc,
  displayName: string,
  version: number,
): PersonDoc {
  if (person.deleted || person.nameVersion >= version) return person;
  return { ...person, displayName, nameVersion: version };
}

/**
 * Builds the empty record that replaces a deleted person. The flag `deleted` prevents late events from restoring the
 * person's data.
 */
export const buildTombstone = (userId: string): PersonDoc => ({
  ...newPerson(userId),
  deleted: true,
});

export const listRoles = (person: PersonDoc, buildingId: string): Role[] =>
  person.roles
    .filter(
      // Of the platform-wide roles, only `admin` counts in a building. The role `observer` gives no rights there.
      (entry) =>
        entry.granted && (entry.buildingId === buildingId || entry.role === "admin"),
    )
    .map(({ role }) => role);

export const listUnitIds = (person: PersonDoc, buildingId: string): string[] =>
  person.residencies
    .filter(
      (residency) =>
        residency.state === "verified" && residency.buildingId === buildingId,
    )
    .map(({ unitId }) => unitId);

/**
 * Converts a stored person to the input of the permission checks: their granted roles and verified residencies. The
 * result can be slightly out of date, because the stored person is updated by events.
 */
export const toAccessProfile = ({ _id, residencies, roles }: PersonDoc) => ({
  userId: _id,
  roles: roles.filter(({ granted }) => granted),
  memberships: residencies.filter(({ state }) => state === "verified"),
});

export const isMember = (person: PersonDoc, buildingId: string): boolean =>
  !person.deleted && can(toAccessProfile(person), "visit", buildingId);

/**
 * Returns true if the account is deleted, or if the person's membership in the building has ended. Returns false for a
 * person who has no residency or role in the building at all, because they may be a new member whose event has not
 * arrived yet.
 */
export function hasLeft(person: PersonDoc, buildingId: string): boolean {
  if (person.deleted) return true;
  const hasEndedMembership =
    person.residencies.some(
      (residency) => residency.buildingId === buildingId && residency.state === "ended",
    ) || person.roles.some((entry) => entry.buildingId === buildingId && !entry.granted);
  return hasEndedMembership && !isMember(person, buildingId);
}

const DISPLAYED_ROLES: readonly AudienceRole[] = ["staff", "manager", "provider"];

export function viewMember(person: PersonDoc, buildingId: string) {
  const grantedRoles = listRoles(person, buildingId);
  const isResident = listUnitIds(person, buildingId).length > 0;
  const roles = [
    ...(isResident ? (["resident"] as const) : []),
    ...DISPLAYED_ROLES.filter((role) => grantedRoles.includes(role)),
  ];
  return { userId: person._id, displayName: person.displayName, roles };
}

/**
 * Returns the author's id and name for a response. An author who has left the building is shown as "Former resident",
 * in the reader's language and without an id.
 */
export function viewAuthor(
  { authorId, buildingId }: { authorId: string | null; buildingId: string },
  people: PeopleById,
  locale?: string,
): { authorId: string | null; authorName: string } {
  const person = authorId === null ? undefined : people.get(authorId);
  if (authorId === null || (person && hasLeft(person, buildingId)))
    return { authorId: null, authorName: formerResident(locale) };
  return { authorId, authorName: person?.displayName ?? "" };
}

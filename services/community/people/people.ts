/** The directory of people with their names and buildings, based on events of iam and residency. */
import { can } from "#shared/access/rights";
import type { Role } from "#shared/actor";
import type { AudienceRole } from "../texts/audience.ts";

export interface KnownResidency {
  residencyId: string;
  buildingId: string;
  unitId: string;
  /** `waiting`: the claim is not verified yet. */
  state: "waiting" | "verified" | "ended";
  version: number;
}
export interface KnownRole {
  role: Role;
  /** null: the whole platform. */
  buildingId: string | null;
  granted: boolean;
  version: number;
}
export interface PersonDoc {
  /** The userId. */
  _id: string;
  displayName: string;
  nameVersion: number;
  deleted: boolean;
  residencies: KnownResidency[];
  roles: KnownRole[];
}
export type Directory = ReadonlyMap<string, PersonDoc>;

export const newPerson = (userId: string): PersonDoc => ({
  _id: userId,
  displayName: "",
  nameVersion: 0,
  deleted: false,
  residencies: [],
  roles: [],
});

/** Events may arrive out of order, so the version decides. */
export function withResidency(person: PersonDoc, incoming: KnownResidency): PersonDoc {
  const old = person.residencies.find(
    ({ residencyId }) => residencyId === incoming.residencyId,
  );
  if (person.deleted || (old && old.version >= incoming.version)) return person;
  return {
    ...person,
    residencies: [...person.residencies.filter((one) => one !== old), incoming],
  };
}

export function withRole(person: PersonDoc, incoming: KnownRole): PersonDoc {
  const old = person.roles.find(
    ({ role, buildingId }) =>
      role === incoming.role && buildingId === incoming.buildingId,
  );
  if (person.deleted || (old && old.version >= incoming.version)) return person;
  return { ...person, roles: [...person.roles.filter((one) => one !== old), incoming] };
}

export function withName(
  person: PersonDoc,
  displayName: string,
  version: number,
): PersonDoc {
  if (person.deleted || person.nameVersion >= version) return person;
  return { ...person, displayName, nameVersion: version };
}

/** Keeps only a marker, so that late events can't restore the person. */
export const forgotten = (userId: string): PersonDoc => ({
  ...newPerson(userId),
  deleted: true,
});

export const rolesOf = (person: PersonDoc, buildingId: string): Role[] =>
  person.roles
    .filter(
      // Observers do not belong to buildings.
      (one) => one.granted && (one.buildingId === buildingId || one.role === "admin"),
    )
    .map(({ role }) => role);

export const unitsOf = (person: PersonDoc, buildingId: string): string[] =>
  person.residencies
    .filter((one) => one.state === "verified" && one.buildingId === buildingId)
    .map(({ unitId }) => unitId);

/** What decides their rights, as far as the events have told. */
export const toFacts = ({ _id, residencies, roles }: PersonDoc) => ({
  userId: _id,
  roles: roles.filter(({ granted }) => granted),
  memberships: residencies.filter(({ state }) => state === "verified"),
});

export const isMember = (person: PersonDoc, buildingId: string): boolean =>
  !person.deleted && can(toFacts(person), "visit", buildingId);

/** True only if an event says so, because the directory may be slightly behind. */
export function hasLeft(person: PersonDoc, buildingId: string): boolean {
  if (person.deleted) return true;
  const ended =
    person.residencies.some(
      (one) => one.buildingId === buildingId && one.state === "ended",
    ) || person.roles.some((one) => one.buildingId === buildingId && !one.granted);
  return ended && !isMember(person, buildingId);
}

const SHOWN: readonly AudienceRole[] = ["staff", "manager", "provider"];

export function viewMember(person: PersonDoc, buildingId: string) {
  const held = rolesOf(person, buildingId);
  const lives = unitsOf(person, buildingId).length > 0;
  const roles = [
    ...(lives ? (["resident"] as const) : []),
    ...SHOWN.filter((role) => held.includes(role)),
  ];
  return { userId: person._id, displayName: person.displayName, roles };
}

export const FORMER = "Former resident";

/** How an author is shown. Former residents have no name. */
export function viewAuthor(
  { authorId, buildingId }: { authorId: string | null; buildingId: string },
  people: Directory,
): { authorId: string | null; authorName: string } {
  const person = authorId === null ? undefined : people.get(authorId);
  if (authorId === null || (person && hasLeft(person, buildingId)))
    return { authorId: null, authorName: FORMER };
  return { authorId, authorName: person?.displayName ?? "" };
}

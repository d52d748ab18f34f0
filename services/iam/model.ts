/** Types and rules for accounts and sessions. */

import type { Actor, Membership, Role, RoleGrant } from "#shared/actor";
import { viewOf } from "#shared/view";
import { SessionSchema } from "./accounts/contract.ts";
import { RoleScopeError } from "./errors.ts";
import { UserSchema } from "./schemas.ts";

/** The latest state of a residency. It is kept after its end, so that a late event can't restore it. */
export interface KnownResidency extends Membership {
  residencyId: string;
  verified: boolean;
  version: number;
}

export interface SecondFactor {
  /** Encrypted secret of the authenticator app. */
  secret: string;
  confirmedAt: Date;
  /** Time step of the latest code used. Earlier codes are refused. */
  lastStep: number;
  /** SHA-256 of the unused recovery codes. */
  recovery: string[];
}
export interface EmailChange {
  id: string;
  email: string;
  confirmed: ("old" | "new")[];
  expiresAt: Date;
}

export interface UserDoc {
  _id: string;
  /** In lower case; unique. */
  email: string;
  passwordHash: string;
  displayName: string;
  phone: string | null;
  locale: string;
  timeZone: string;
  emailVerifiedAt: Date | null;
  /** Id of the latest registration with this address. Only its own e-mail can verify it. Absent in older accounts. */
  registrationId?: string;
  /** null or absent: logins only require the password. */
  secondFactor?: SecondFactor | null;
  /** Shown to the user, but not yet confirmed with a first code. */
  secondFactorBegun?: { secret: string; at: Date } | null;
  /** A requested change that is not confirmed by both addresses yet. */
  emailChange?: EmailChange | null;
  /** When the owner was last informed about another registration with their address. */
  repeatedAt?: Date;
  roles: RoleGrant[];
  residencies: KnownResidency[];
  /** Part of every access token. Increasing it invalidates all of them. */
  sessionVersion: number;
  version: number;
  createdAt: Date;
  updatedAt: Date;
}

/** Ends all sessions and a pending change of address, because somebody else may have caused them. */
export const withPassword = (
  { sessionVersion }: UserDoc,
  passwordHash: string,
): Partial<UserDoc> => ({
  passwordHash,
  sessionVersion: sessionVersion + 1,
  emailChange: null,
});

export type Registration = Pick<
  UserDoc,
  "email" | "passwordHash" | "displayName" | "locale" | "timeZone"
>;

/** A new account without verification or permissions. */
export const newUser = (id: string, registration: Registration, now: Date): UserDoc => ({
  _id: id,
  ...registration,
  phone: null,
  emailVerifiedAt: null,
  roles: [],
  residencies: [],
  sessionVersion: 1,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

export interface SessionDoc {
  _id: string;
  userId: string;
  /** Version of the account when the password was checked. Absent in older sessions. */
  sessionVersion?: number;
  /** SHA-256 of the current refresh token. */
  tokenHash: string;
  /**
   * SHA-256 of the previous refresh token. Within the grace period it gets the same successor; later it ends the
   * session.
   */
  previousHash: string | null;
  rotatedAt: Date;
  expiresAt: Date;
  endedAt: Date | null;
  createdAt: Date;
  /** Name of the device, and the IP address of the login. */
  device?: string;
  ip?: string;
}

/** How long a refresh can be repeated if its response was lost, in milliseconds. */
export const REFRESH_GRACE_MS = 10_000;
export const SESSION_LIFE_MS = 30 * 24 * 3600 * 1000;

export type RefreshVerdict = "rotate" | "repeat" | "ended" | "reused";

/** Decides what a refresh token with this hash may do. */
export function refreshVerdict(
  session: SessionDoc,
  hash: string,
  now: Date,
): RefreshVerdict {
  if (session.endedAt || session.expiresAt <= now) return "ended";
  if (hash === session.tokenHash) return "rotate";
  const inGrace = now.getTime() - session.rotatedAt.getTime() <= REFRESH_GRACE_MS;
  return hash === session.previousHash && inGrace ? "repeat" : "reused";
}

const SCOPED: readonly Role[] = ["manager", "staff", "provider"];

/**
 * @throws RoleScopeError: managers, staff and providers need a building, administrators and observers must not have one
 */
export function roleGrant(role: Role, buildingId: string | undefined): RoleGrant {
  if (role === "resident")
    throw new RoleScopeError("Residents get their role from a verified residency.");
  if (SCOPED.includes(role) && !buildingId)
    throw new RoleScopeError(`The role ${role} needs a buildingId.`);
  if (!SCOPED.includes(role) && buildingId)
    throw new RoleScopeError(`The role ${role} can't be restricted to a building.`);
  return { role, buildingId: buildingId ?? null };
}

export interface RoleChange {
  grant: RoleGrant;
  to: "granted" | "revoked";
  actorId: string;
  /** When a deputy's role ends. */
  until?: Date;
  /** It follows the marketplace's decision about a provider. */
  followsAdmission?: true;
  /** The person must log in again, as after every revocation. */
  endsSessions?: true;
}

export const isAdminGrant = ({ role }: RoleGrant): boolean => role === "admin";
export const sameGrant = (a: RoleGrant, b: RoleGrant): boolean =>
  a.role === b.role && a.buildingId === b.buildingId;

/** Ignores events that are not newer than the known state. @returns undefined if nothing changes */
export function withResidency(
  known: readonly KnownResidency[],
  incoming: KnownResidency,
): KnownResidency[] | undefined {
  const old = known.find((residency) => residency.residencyId === incoming.residencyId);
  if (old && old.version >= incoming.version) return undefined;
  return [...known.filter((residency) => residency !== old), incoming];
}

export const membershipsOf = (user: Pick<UserDoc, "residencies">): Membership[] =>
  user.residencies
    .filter((residency) => residency.verified)
    .map(({ buildingId, unitId, relation }) => ({ buildingId, unitId, relation }));

const POWERFUL: readonly Role[] = ["admin", "observer", "manager"];
/** The roles concerned if the settings require a second factor. */
export const needsSecondFactor = ({ roles }: Pick<UserDoc, "roles">): boolean =>
  roles.some(({ role }) => POWERFUL.includes(role));
/** Removes these roles while the account has no second factor. */
export const asSecured = (user: UserDoc): UserDoc =>
  user.secondFactor?.confirmedAt
    ? user
    : { ...user, roles: user.roles.filter(({ role }) => !POWERFUL.includes(role)) };

export const actorOf = (user: UserDoc, sessionId: string): Actor => ({
  userId: user._id,
  sessionId,
  roles: user.roles,
  memberships: membershipsOf(user),
  locale: user.locale,
});

export const viewUser = viewOf(UserSchema, (user: UserDoc) => ({
  emailVerified: user.emailVerifiedAt !== null,
  memberships: membershipsOf(user),
}));

export const viewSession = viewOf(SessionSchema, (session: SessionDoc) => ({
  device: session.device ?? null,
  ip: session.ip ?? null,
  lastUsedAt: session.rotatedAt.toISOString(),
}));

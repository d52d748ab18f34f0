/** The stored types of user accounts and sessions, and the pure functions that work on them. */

import type { Actor, Membership, Role, RoleGrant } from "#shared/actor";
import { viewOf } from "#shared/view";
import { SessionSchema } from "./accounts/contract.ts";
import { RoleScopeError } from "./errors.ts";
import { UserSchema } from "./schemas.ts";

/**
 * A copy of a residency's latest state, taken from the residency service's events. The copy is kept after the residency
 * ends, so that an older event that arrives late can't restore the user's access.
 */
export interface ResidencyCopy extends Membership {
  residencyId: string;
  verified: boolean;
  version: number;
}

export interface SecondFactor {
  /** The secret shared with the authenticator app, encrypted. */
  secret: string;
  confirmedAt: Date;
  /**
   * The TOTP time step of the last accepted code. Codes of this step or an earlier one are rejected, so each code works
   * only once.
   */
  lastStep: number;
  /** The SHA-256 hashes of the unused recovery codes. */
  recovery: string[];
}
export interface EmailChange {
  id: string;
  email: string;
  confirmed: ("old" | "new")[];
  /** True if an administrator has started the change, and not the account's owner. */
  isByAdmin: boolean;
  expiresAt: Date;
}

export interface UserDoc {
  _id: string;
  /** The e-mail address in lower case. It is unique among all accounts. */
  email: string;
  /** An account without a password, such as every unverified one, has a hash that nothing matches. */
  passwordHash: string;
  displayName: string;
  phone: string | null;
  locale: string;
  timeZone: string;
  emailVerifiedAt: Date | null;
  /** The account's authenticator app. If it is null or absent, the password alone is enough to log in. */
  secondFactor?: SecondFactor | null;
  /**
   * An unfinished setup of an authenticator app. The user has been shown the secret, but has not yet confirmed it with
   * a code.
   */
  secondFactorBegun?: { secret: string; at: Date } | null;
  /** A requested change of the e-mail address that still waits for confirmation from the old or the new address. */
  emailChange?: EmailChange | null;
  /** When the user was last told by e-mail that somebody had registered their address again. */
  registeredAgainAt?: Date;
  roles: RoleGrant[];
  residencies: ResidencyCopy[];
  /** A number that every access token contains. Increasing it invalidates all of the user's access tokens. */
  sessionVersion: number;
  /** A number that every link for a password reset contains. Increasing it invalidates these links. The default is 0. */
  linkVersion?: number;
  version: number;
  createdAt: Date;
  updatedAt: Date;
}

/**
 * Returns the fields to update when an account gets a new password. An unfinished setup of a second factor ends, because
 * somebody who knew the old password may have started it.
 */
export const withPassword = (passwordHash: string): Partial<UserDoc> => ({
  passwordHash,
  secondFactorBegun: null,
});

export type Registration = Pick<
  UserDoc,
  "email" | "passwordHash" | "displayName" | "locale" | "timeZone"
>;

/** Builds a new account, which is unverified and has no roles. */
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
  /** The account's `sessionVersion` at the time of the login. */
  sessionVersion: number;
  /** The SHA-256 hash of the current refresh token. */
  tokenHash: string;
  /** The SHA-256 hash of the previous refresh token, which a client sends again if it has lost the response. */
  previousHash: string | null;
  rotatedAt: Date;
  /** Equals `tokenHash` until somebody uses an access token that was issued with the current refresh token. */
  unusedHash?: string | null;
  /** How often an unused refresh token was replaced by another one. The default is 0. */
  reissueCount?: number;
  expiresAt: Date;
  endedAt: Date | null;
  /** Why the session was ended, such as `password_changed`. */
  endReason?: string;
  createdAt: Date;
  /** When the user last gave their password or passkey again. The field is absent if they only did so at the login. */
  confirmedAt?: Date;
  /** The name that the client gave its device at login. */
  device?: string;
  /** The IP address from which the user logged in. */
  ip?: string;
  /** True if the login gave only a password, and the session has not set up a second factor since. */
  isPasswordOnly: boolean;
}

/** How long a refresh token still works after its first use, with the same result, so that tabs can refresh together. */
export const REFRESH_GRACE_MS = 10_000;
export const SESSION_TTL_MS = 30 * 24 * 3600 * 1000;

export type RefreshDecision = "rotate" | "repeat" | "reissue" | "ended" | "reused";

/**
 * Decides how to handle the refresh token with this hash. The current token gets a successor ("rotate"). The previous
 * token gets the same successor during the grace period ("repeat"), and later a different one if the first seems to
 * have been lost ("reissue"). Any other token, including a replaced successor, may be stolen ("reused").
 */
export function decideRefresh(
  session: SessionDoc,
  hash: string,
  now: Date,
): RefreshDecision {
  if (session.endedAt || session.expiresAt <= now) return "ended";
  if (hash === session.tokenHash) return "rotate";
  if (hash !== session.previousHash) return "reused";
  if (+now - +session.rotatedAt <= REFRESH_GRACE_MS) return "repeat";
  return session.unusedHash === session.tokenHash ? "reissue" : "reused";
}

const BUILDING_ROLES: readonly Role[] = ["manager", "staff", "provider"];

/**
 * Combines a role with its building. Managers, staff and providers need a building, while administrators and observers
 * must not have one.
 * @throws RoleScopeError if this rule is broken, or if the role is `resident`
 */
export function buildRoleGrant(role: Role, buildingId: string | undefined): RoleGrant {
  if (role === "resident")
    throw new RoleScopeError("Residents get their role from a verified residency.");
  if (BUILDING_ROLES.includes(role) && !buildingId)
    throw new RoleScopeError(`The role ${role} needs a buildingId.`);
  if (!BUILDING_ROLES.includes(role) && buildingId)
    throw new RoleScopeError(`The role ${role} can't be restricted to a building.`);
  return { role, buildingId: buildingId ?? null };
}

export interface RoleChange {
  grant: RoleGrant;
  to: "granted" | "revoked";
  actorId: string;
  /** The time at which the role ends. It is set only for deputies, who are managers for a limited time. */
  until?: Date;
  /**
   * Set if the role changes because the marketplace has admitted a provider to the building, or has ended that
   * admission.
   */
  followsAdmission?: true;
  /** Set to end the user's sessions when a role is granted. Revoking a role always ends them. */
  endsSessions?: true;
}

export const isAdminGrant = ({ role }: RoleGrant): boolean => role === "admin";
export const isSameGrant = (a: RoleGrant, b: RoleGrant): boolean =>
  a.role === b.role && a.buildingId === b.buildingId;

/**
 * Returns the user's residencies with the incoming one added or replaced.
 * @returns undefined if the stored copy has the same or a newer version, so that outdated events change nothing
 */
export function withResidency(
  residencies: readonly ResidencyCopy[],
  incoming: ResidencyCopy,
): ResidencyCopy[] | undefined {
  const existing = residencies.find(
    (residency) => residency.residencyId === incoming.residencyId,
  );
  if (existing && existing.version >= incoming.version) return undefined;
  return [...residencies.filter((residency) => residency !== existing), incoming];
}

export const listMemberships = (user: Pick<UserDoc, "residencies">): Membership[] =>
  user.residencies
    .filter((residency) => residency.verified)
    .map(({ buildingId, unitId, relation }) => ({ buildingId, unitId, relation }));

const PRIVILEGED_ROLES: readonly Role[] = ["admin", "observer", "manager"];
/** Returns true if the user has a role for which the settings can require a second factor. */
export const needsSecondFactor = ({ roles }: Pick<UserDoc, "roles">): boolean =>
  roles.some(({ role }) => PRIVILEGED_ROLES.includes(role));
/**
 * Returns the user unchanged if the account has a confirmed second factor, and the session (if any) has given more than
 * a password. Otherwise returns a copy without the roles admin, observer and manager.
 */
export const applySecondFactorRule = (user: UserDoc, session?: SessionDoc): UserDoc =>
  user.secondFactor?.confirmedAt && !session?.isPasswordOnly
    ? user
    : {
        ...user,
        roles: user.roles.filter(({ role }) => !PRIVILEGED_ROLES.includes(role)),
      };

const CONFIRMATION_TTL_MS = 5 * 60_000;

export const isSessionConfirmed = (
  { createdAt, confirmedAt = createdAt }: SessionDoc,
  now: Date,
): boolean => +now - +confirmedAt < CONFIRMATION_TTL_MS;

export const toActor = (user: UserDoc, sessionId: string): Actor => ({
  userId: user._id,
  sessionId,
  roles: user.roles,
  memberships: listMemberships(user),
  locale: user.locale,
});

export const viewUser = viewOf(UserSchema, (user: UserDoc) => ({
  emailVerified: user.emailVerifiedAt !== null,
  memberships: listMemberships(user),
}));

export const viewSession = viewOf(SessionSchema, (session: SessionDoc) => ({
  device: session.device ?? null,
  ip: session.ip ?? null,
  lastUsedAt: session.rotatedAt.toISOString(),
}));

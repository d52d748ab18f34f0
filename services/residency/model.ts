/**
 * The stored types and rules for buildings, units, join codes and residencies. A residency links a user account to a
 * unit.
 */
import { createHash } from "node:crypto";
import { type Actor, isManagerOf, isPerson } from "#shared/actor";
import { type BusinessHours, DEFAULT_HOURS } from "#shared/business-time";
import type { ResourceDoc } from "#shared/fields";
import { normalizeTypedCode } from "#shared/formats/typed-code";
import type { StateOf } from "#shared/states";
import type { Change, History } from "#shared/value-history";
import { viewOf } from "#shared/view";
import {
  CodeExpiredError,
  CodeInvalidError,
  CodeUsedUpError,
  HoursEmptyError,
  IllegalResidencyStepError,
} from "./errors.ts";
import { BuildingSchema, ResidencySchema, UnitSchema } from "./schemas.ts";
import { residencyStates } from "./states.ts";
import { findLastDay } from "./units/days.ts";

export interface BuildingDoc extends ResourceDoc {
  name: string;
  address: string;
  timeZone: string;
  /** The building's business hours. If absent, the default hours apply. */
  businessHours?: BusinessHours;
  managerId: string;
  /** How to reach the management, if the managers have entered that. */
  contact?: string | null;
  /** Whether newcomers can find the building in the search. If absent, they can. */
  findable?: boolean;
  /** The words of the name and address, by which the search finds the building. */
  words: string[];
  /** When the building was retired. It is null or absent while the building is in use. */
  retiredAt?: Date | null;
}
/**
 * An entry in a unit's history. The unit was either retired, which takes it out of use (`value` is false), or put back
 * into use (`value` is true).
 */
export interface UnitUseChange extends Change<boolean> {
  /**
   * When the unit's residents were moved out. It is set only for a retirement that was planned for a later day.
   * Otherwise they were moved out when the retirement was entered (`at`).
   */
  clearedAt?: string;
}
export interface UnitDoc extends ResourceDoc {
  buildingId: string;
  name: string;
  /** The normalised name, which ignores differences such as case and spacing. It is unique within the building. */
  nameKey: string;
  floor: number | null;
  /** The unit's part of the building's costs, such as 250 of 1,000. */
  share: number | null;
  /**
   * The factor by which an import multiplied the share to make it a whole number, such as 100 for 85.32. If absent, the
   * factor is 1.
   */
  shareFactor?: number;
  /** The share's values over time. The field is absent until the share changes for the first time. */
  shareHistory?: History<number | null>;
  staircase?: string | null;
  /** The first day for which the unit is charged fees, if a manager has set one. */
  firstDay?: string | null;
  /** When a manager set `firstDay`. If absent, it was set when the unit was created. */
  firstDaySetAt?: Date;
  /** The unit's retirements and returns to use. The field is absent until the first retirement. */
  useChanges?: UnitUseChange[];
  /** The retirements that were undone as mistakes, each with the times at which it was entered and undone. */
  undoneRemovals?: { at: string; undoneAt: string }[];
  /** The ids of the questions about a possible sale that need no answer, for example because the owners are joint. */
  dismissedQuestions?: string[];
  /** The people about whom the managers are asked, each with the user id or contact id of whoever has left without them. */
  leftBehind?: { entryId: string; leaverId: string }[];
  /** When the unit was retired. It is null or absent while the unit is in use, even if a future last day is set. */
  retiredAt?: Date | null;
  /**
   * A counter that serves as a lock and is never read. A transaction that moves somebody in increments it, and so gets
   * a write conflict if the unit is being retired at the same time.
   */
  entries?: number;
}

export interface CodeDoc {
  _id: string;
  unitId: string;
  /** The code's SHA-256 hash. The code itself is shown once, and is not stored. */
  codeHash: string;
  /**
   * The relation to the unit (owner, tenant or family) that a person gets by joining with this code, unless they choose
   * another.
   */
  relation?: Relation;
  /** Set for a personal code: the record id of the listed person who may join with it. */
  recordId?: string;
  /**
   * For a unit's code: the people who were listed without an account when it was created. A later difference reveals a
   * move-out or a sale.
   */
  listed?: { recordId: string; hasLeft: boolean }[];
  maxUses: number;
  uses: number;
  expiresAt: Date;
  revokedAt: Date | null;
  /** The manager who created the code, if known. Deleting that manager's account removes the field. */
  createdBy?: string;
  createdAt: Date;
}
export type ResidencyStatus = StateOf<typeof residencyStates>;
export type Relation = "owner" | "tenant" | "family";
export type VerificationMethod = "code" | "contact" | "review";
export interface ResidencyDoc extends ResourceDoc {
  userId: string;
  unitId: string;
  buildingId: string;
  relation: Relation;
  status: ResidencyStatus;
  /**
   * The key `{userId}/{unitId}`, which is removed when the residency ends. Its unique index allows a user only one
   * current residency in a unit.
   */
  live?: string;
  method: VerificationMethod | null;
  reason: string | null;
  /**
   * The first day in the unit, as an ISO date (`to` is the last day). A residency without dates may lack these
   * fields.
   */
  from?: string | null;
  to?: string | null;
  /** The first day that a manager has entered or confirmed for this very person. It counts while it equals `from`. */
  confirmedFrom?: string | null;
  /**
   * When the residency, or the one that it replaces, got the status `verified`. Every residency with that status has the
   * field.
   */
  verifiedAt?: Date;
  /** If this residency replaces one that had ended by mistake: when that one ended. */
  interruptedAt?: Date;
  /**
   * True if this residency has ended only technically, and the person still owns or rents the unit. This has two
   * causes:
   * - The account was deleted, and a contact now represents the person. Deleting that contact sets the field to
   *   false.
   * - The person got a new residency, because the unit was retired and restored, or their last day was mistyped.
   */
  isContinued?: boolean;
  /**
   * The id of the contact that was matched to this user by name or e-mail address. It is stored so that the match
   * survives a later correction of the name or address.
   */
  contactId?: string;
  /**
   * Set if the residency was restored together with its retired unit. Adding the same person again then returns this
   * residency instead of failing.
   */
  isRestored?: true;
  /** The person whom the resident has asked the managers to add. It is cleared by the decision or the residency's end. */
  partnerRequest?: { name: string; email: string } | null;
  /** Set if the retirement of the unit or building has ended the residency. */
  isVacated?: true;
  /**
   * The details of the person's contact, which was deleted, at the latest when the residency ended. An import
   * recognises the person's stale row by them, which may differ from the account. They are erased with the account.
   */
  listedAs?: Record<"name" | "email" | "phone", string | null> & {
    formerNames?: string[];
  };
  actorId: string;
}

/**
 * The `reason` of a residency that ended because its account was deleted. Queries match this exact text in stored
 * residencies, so don't change it.
 */
export const ACCOUNT_DELETED = "The account was deleted.";

/** The statuses of a residency that has not ended. A user can have only one such residency in a unit. */
const ACTIVE_STATUSES: readonly ResidencyStatus[] = ["pending", "upcoming", "verified"];

export const listNextStatuses = (from: ResidencyStatus): readonly ResidencyStatus[] =>
  residencyStates.steps[from];

/**
 * Returns the residency with its new status and the next version number.
 * @throws IllegalResidencyStepError if the state machine does not allow this change
 */
export function changeStatus(
  residency: ResidencyDoc,
  to: ResidencyStatus,
  decision: { actorId: string; reason?: string; method?: VerificationMethod },
  now: Date,
): ResidencyDoc {
  const allowedStatuses = listNextStatuses(residency.status);
  if (!allowedStatuses.includes(to))
    throw new IllegalResidencyStepError(residency.status, to, allowedStatuses);
  const { live, ...rest } = residency;
  return {
    ...rest,
    ...(ACTIVE_STATUSES.includes(to) && live !== undefined && { live }),
    ...(to === "verified" && { verifiedAt: rest.verifiedAt ?? now }),
    ...(!ACTIVE_STATUSES.includes(to) && rest.partnerRequest && { partnerRequest: null }),
    status: to,
    method: decision.method ?? residency.method,
    reason: decision.reason ?? null,
    actorId: decision.actorId,
    version: residency.version + 1,
    updatedAt: now,
  };
}

/**
 * Checks that business hours end later than they begin.
 * @throws HoursEmptyError
 */
export function checkHours({ from, to }: BusinessHours): void {
  if (to <= from) throw new HoursEmptyError();
}

export const getConfirmedFirstDay = ({
  from,
  confirmedFrom,
}: ResidencyDoc): string | null => (from && from === confirmedFrom ? from : null);

/** Returns whether confirming the first day would let the resident read earlier posts. */
const needsFirstDayConfirmed = (residency: ResidencyDoc): boolean =>
  residency.status === "verified" &&
  !getConfirmedFirstDay(residency) &&
  (residency.from ?? "9") < (residency.verifiedAt?.toISOString().slice(0, 10) ?? "");

export const buildActiveResidencyKey = (userId: string, unitId: string): string =>
  `${userId}/${unitId}`;

/** Builds a user's request to join a unit, which is a residency with the status `pending`. */
export const buildJoinRequest = (
  id: string,
  userId: string,
  unit: Pick<UnitDoc, "_id" | "buildingId">,
  relation: Relation,
  now: Date,
): ResidencyDoc => ({
  _id: id,
  userId,
  unitId: unit._id,
  buildingId: unit.buildingId,
  relation,
  status: "pending",
  live: buildActiveResidencyKey(userId, unit._id),
  method: null,
  reason: null,
  actorId: userId,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** The characters of join codes. Characters that are easy to confuse (0, O, 1, I, L) are left out. */
const ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";
export const CODE_LENGTH = 10;

/** Turns random bytes into a join code, one character for each byte. It needs at least `CODE_LENGTH` bytes. */
export const encodeCode = (bytes: Uint8Array): string =>
  Array.from(
    bytes.slice(0, CODE_LENGTH),
    (byte) => ALPHABET[byte % ALPHABET.length],
  ).join("");

export const hashCode = (code: string): string =>
  createHash("sha256").update(normalizeTypedCode(code)).digest("base64url");

/**
 * Returns the code if it can still be used.
 * @throws CodeInvalidError, CodeExpiredError, CodeUsedUpError
 */
export function checkCode(code: CodeDoc | null, now: Date): CodeDoc {
  if (!code || code.revokedAt) throw new CodeInvalidError();
  if (code.expiresAt <= now) throw new CodeExpiredError();
  if (code.uses >= code.maxUses) throw new CodeUsedUpError();
  return code;
}

/**
 * Returns true if the actor is the resident, or manages the building. Callers respond to everybody else as if the
 * residency did not exist.
 */
export const canSeeResidency = (
  actor: Actor,
  residency: Pick<ResidencyDoc, "userId" | "buildingId">,
): boolean =>
  isPerson(actor, residency.userId) || isManagerOf(actor, residency.buildingId);

/** The current names of a unit and its building. */
export interface PlaceNames {
  unitName: string;
  buildingName: string;
}

export const viewBuilding = viewOf(BuildingSchema, (doc: BuildingDoc) => ({
  businessHours: doc.businessHours ?? DEFAULT_HOURS,
  contact: doc.contact ?? null,
  findable: doc.findable ?? true,
  retiredAt: doc.retiredAt?.toISOString() ?? null,
}));
export const viewUnit = viewOf(UnitSchema, (doc: UnitDoc) => ({
  staircase: doc.staircase ?? null,
  firstDay: doc.firstDay ?? null,
  lastDay: findLastDay(doc),
  retiredAt: doc.retiredAt?.toISOString() ?? null,
}));
export const viewResidency = viewOf(
  ResidencySchema,
  (doc: ResidencyDoc, { unitName, buildingName }: PlaceNames) => ({
    unitName,
    buildingName,
    from: doc.from ?? null,
    to: doc.to ?? null,
    ...(needsFirstDayConfirmed(doc) && { isFirstDayUnconfirmed: true }),
  }),
);

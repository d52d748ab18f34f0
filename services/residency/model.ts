/** Types and rules for buildings, units, codes and residencies. */
import { createHash } from "node:crypto";
import { type Actor, isManagerOf, isPerson } from "#shared/actor";
import { type BusinessHours, DEFAULT_HOURS } from "#shared/business-time";
import type { Change, History } from "#shared/dated";
import type { ResourceDoc } from "#shared/fields";
import { typedCode } from "#shared/formats/typed-code";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import {
  CodeExpiredError,
  CodeInvalidError,
  CodeUsedUpError,
  HoursEmptyError,
  IllegalResidencyStepError,
} from "./errors.ts";
import { BuildingSchema, CodeSchema, ResidencySchema, UnitSchema } from "./schemas.ts";
import { residencyStates } from "./states.ts";
import { findLastDay } from "./units/days.ts";

export interface BuildingDoc extends ResourceDoc {
  name: string;
  address: string;
  timeZone: string;
  /** Absent: the default hours. */
  businessHours?: BusinessHours;
  managerId: string;
  /** Absent: none. */
  contact?: string | null;
  /** Absent: yes. */
  findable?: boolean;
  /** Words by which it is found. Absent in older buildings until the next start. */
  words?: string[];
  /** null or absent: the building is in use. */
  retiredAt?: Date | null;
}
export interface UseChange extends Change<boolean> {
  /** When a removal took effect. Default: `at`. */
  clearedAt?: string;
}
export interface UnitDoc extends ResourceDoc {
  buildingId: string;
  name: string;
  /** Used for comparing names (services/shared/text/name-key.ts); unique in the building. */
  nameKey: string;
  floor: number | null;
  /** Absent in older units. */
  share?: number | null;
  /** By how much an import has multiplied the share to make it whole. Absent: 1. */
  shareFactor?: number;
  /** Absent while the share has never changed. */
  shareHistory?: History<number | null>;
  staircase?: string | null;
  /** The first day for which it is charged, if a manager has named one. */
  firstDay?: string | null;
  /** Absent: when it was created. */
  firstDaySetAt?: Date;
  /** Its removals and returns. Absent in what earlier releases have removed. */
  useChanges?: UseChange[];
  /** From when to when a removal stood that was a mistake. */
  undoneRemovals?: { at: string; undoneAt: string }[];
  /** null or absent: the unit is in use, also if its last day is set and has not ended. */
  retiredAt?: Date | null;
  /** Counts up, so that moving in and retiring the building conflict. Never read. */
  entries?: number;
}

export interface CodeDoc {
  _id: string;
  unitId: string;
  /** SHA-256. The code itself is shown once and not stored. */
  codeHash: string;
  /** Used unless the resident chooses another one. */
  relation?: Relation;
  maxUses: number;
  uses: number;
  expiresAt: Date;
  revokedAt: Date | null;
  /** Absent in older codes, and after the account was deleted. */
  createdBy?: string;
  createdAt: Date;
}
/** An attempt to use a code. Removed if the code was valid, otherwise after the window. */
export interface CodeAttemptDoc {
  _id: string;
  userId: string;
  /** Absent for internal calls. */
  ip?: string;
  at: Date;
}
export type ResidencyStatus = StateOf<typeof residencyStates>;
export type Relation = "owner" | "tenant" | "family";
export type Method = "code" | "contact" | "review";
export interface ResidencyDoc extends ResourceDoc {
  userId: string;
  unitId: string;
  buildingId: string;
  relation: Relation;
  status: ResidencyStatus;
  /** `{userId}/{unitId}` with a unique index, until the residency ends. Absent afterwards. */
  live?: string;
  method: Method | null;
  reason: string | null;
  /** First and last day. Absent in older residencies. */
  from?: string | null;
  to?: string | null;
  /** When it became verified. Absent before, and in older residencies (see `verifiedSince`). */
  verifiedAt?: Date;
  /**
   * Set if it ended with the login of an owner or tenant. true: an entry of the contact list continues it. false: a
   * manager has erased that entry. Also true if a new residency continues it after its unit was restored.
   */
  isContinued?: boolean;
  /** The entry of the contact list that had the person's name or address. It stays theirs when either is corrected. */
  contactId?: string;
  /** It has come back with its unit, so whoever adds the person again means this residency. */
  isRestored?: true;
  actorId: string;
}

/** The reason of a residency that has ended with its login. Stored residencies are found by it. */
export const ACCOUNT_DELETED = "The account was deleted.";

/** Statuses in which it prevents another residency of the person in the unit. */
const LIVE: readonly ResidencyStatus[] = ["pending", "upcoming", "verified"];

export const legalSteps = (from: ResidencyStatus): readonly ResidencyStatus[] =>
  residencyStates.steps[from];

/** @throws IllegalResidencyStepError with the permitted steps */
export function step(
  residency: ResidencyDoc,
  to: ResidencyStatus,
  by: { actorId: string; reason?: string; method?: Method },
  now: Date,
): ResidencyDoc {
  const legal = legalSteps(residency.status);
  if (!legal.includes(to))
    throw new IllegalResidencyStepError(residency.status, to, legal);
  const { live, ...rest } = residency;
  return {
    ...rest,
    ...(LIVE.includes(to) && live !== undefined && { live }),
    ...(to === "verified" && { verifiedAt: now }),
    status: to,
    method: by.method ?? residency.method,
    reason: by.reason ?? null,
    actorId: by.actorId,
    version: residency.version + 1,
    updatedAt: now,
  };
}

/** @throws HoursEmptyError */
export function checkHours({ from, to }: BusinessHours): void {
  if (to <= from) throw new HoursEmptyError();
}

export const liveKey = (userId: string, unitId: string): string => `${userId}/${unitId}`;

/** A new claim before any decision. */
export const newClaim = (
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
  live: liveKey(userId, unit._id),
  method: null,
  reason: null,
  actorId: userId,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** Without characters that look alike (0 O 1 I L). */
const ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";
export const CODE_LENGTH = 10;

/** @param bytes at least 10 random bytes */
export const codeFrom = (bytes: Uint8Array): string =>
  Array.from(
    bytes.slice(0, CODE_LENGTH),
    (byte) => ALPHABET[byte % ALPHABET.length],
  ).join("");

export const hashCode = (code: string): string =>
  createHash("sha256").update(typedCode(code)).digest("base64url");

/** @throws CodeInvalidError, CodeExpiredError, CodeUsedUpError */
export function checkCode(code: CodeDoc | null, now: Date): CodeDoc {
  if (!code || code.revokedAt) throw new CodeInvalidError();
  if (code.expiresAt <= now) throw new CodeExpiredError();
  if (code.uses >= code.maxUses) throw new CodeUsedUpError();
  return code;
}

/** The resident and the building's managers can see a residency. For others it does not exist. */
export const canSee = (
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
  share: doc.share ?? null,
  retiredAt: doc.retiredAt?.toISOString() ?? null,
}));
export const viewCode = viewOf(CodeSchema, (doc: CodeDoc) => ({
  relation: doc.relation ?? null,
  revoked: doc.revokedAt !== null,
}));
export const viewResidency = viewOf(
  ResidencySchema,
  (doc: ResidencyDoc, { unitName, buildingName }: PlaceNames) => ({
    unitName,
    buildingName,
    from: doc.from ?? null,
    to: doc.to ?? null,
  }),
);

/** The second factor: codes from an authenticator app (RFC 6238), each usable once, and recovery codes. */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { generateSecret, generateURI, verify } from "otplib";
import { typedCode } from "#shared/formats/typed-code";
import { SecondFactorNeededError, SecondFactorWrongError } from "../errors.ts";
import type { SecondFactor, UserDoc } from "../model.ts";
import { users } from "../repository.ts";
import { codeLimits, guess } from "../sessions/attempt-limits.ts";
import type { Sealer } from "./sealer.ts";

const RECOVERY_CODES = 10;
/** 80 bits, so the hashes can't be reversed by guessing. */
const RECOVERY_BYTES = 10;
/** Tolerated clock difference of a phone, in seconds. */
const TOLERANCE_S = 30;

export const newSecret = (): string => generateSecret();
/** Content of the QR code for the app. */
export const uriOf = (secret: string, issuer: string, email: string): string =>
  generateURI({ issuer, label: email, secret });

const hashOf = (code: string): string =>
  createHash("sha256").update(typedCode(code)).digest("base64url");

/** The codes are shown once; only their hashes are stored. */
export function newRecoveryCodes(): { codes: string[]; hashes: string[] } {
  const codes = Array.from({ length: RECOVERY_CODES }, () =>
    generateSecret({ length: RECOVERY_BYTES }).replace(/(.{4})(?=.)/g, "$1-"),
  );
  return { codes, hashes: codes.map(hashOf) };
}

/** @returns the code's time step, or undefined if it is wrong or was already used */
export async function stepOf(
  sealer: Sealer,
  userId: string,
  { secret, lastStep }: Pick<SecondFactor, "secret" | "lastStep">,
  code: string,
  now: Date,
): Promise<number | undefined> {
  const token = typedCode(code);
  if (!/^\d{6}$/.test(token)) return undefined;
  const result = await verify({
    secret: sealer.open(secret, userId),
    token,
    epoch: Math.floor(now.getTime() / 1000),
    epochTolerance: TOLERANCE_S,
    ...(lastStep > 0 && { afterTimeStep: lastStep }),
  });
  return result.valid && "timeStep" in result ? result.timeStep : undefined;
}

export interface SecondCheck {
  db: Db;
  sealer: Sealer;
  now: Date;
  ip: string;
}

/**
 * Consumes a code, so that it can't be used twice.
 * @throws SecondFactorNeededError, SecondFactorWrongError, TooManyTriesError
 */
export async function passSecondFactor(
  check: SecondCheck,
  user: UserDoc,
  code: string | undefined,
): Promise<void> {
  const { secondFactor } = user;
  if (!secondFactor?.confirmedAt) return;
  if (code === undefined) throw new SecondFactorNeededError();
  const { db, ip, now } = check;
  const isRight = () => useUp(check, user._id, secondFactor, code);
  if (!(await guess(db, codeLimits(user._id, ip), now, isRight)))
    throw new SecondFactorWrongError();
}

async function useUp(
  { db, sealer, now }: SecondCheck,
  _id: string,
  factor: SecondFactor,
  code: string,
) {
  const step = await stepOf(sealer, _id, factor, code, now);
  if (step !== undefined) {
    const unused = { _id, "secondFactor.lastStep": { $lt: step } };
    return (
      (await users(db).updateOne(unused, { $set: { "secondFactor.lastStep": step } }))
        .modifiedCount === 1
    );
  }
  const hash = hashOf(code);
  const held = { _id, "secondFactor.recovery": hash };
  return (
    (await users(db).updateOne(held, { $pull: { "secondFactor.recovery": hash } }))
      .modifiedCount === 1
  );
}

/**
 * Creates and checks the codes of the second factor: TOTP codes from an authenticator app (RFC 6238), and recovery
 * codes. Each code works only once.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import { generateSecret, generateURI, verify } from "otplib";
import { checkWithLimits } from "#shared/access/attempt-limits";
import { normalizeTypedCode } from "#shared/formats/typed-code";
import { SecondFactorNeededError, SecondFactorWrongError } from "../errors.ts";
import type { SecondFactor, UserDoc } from "../model.ts";
import { users } from "../repository.ts";
import { codeLimits } from "../sessions/limits.ts";
import type { Sealer } from "./sealer.ts";

const RECOVERY_CODE_COUNT = 10;
/** A recovery code has 80 random bits, which is too many to find the code from its hash by brute force. */
const RECOVERY_BYTES = 10;
/** How far the phone's clock may differ from the server's, in seconds. */
const CLOCK_TOLERANCE_S = 30;

export const newSecret = (): string => generateSecret();
/** Builds the `otpauth://` URI that the authenticator app reads from a QR code. */
export const buildOtpUri = (secret: string, issuer: string, email: string): string =>
  generateURI({ issuer, label: email, secret });

const hashRecoveryCode = (code: string): string =>
  createHash("sha256").update(normalizeTypedCode(code)).digest("base64url");

/** Generates a set of recovery codes and their hashes. The user sees the codes once, and only the hashes are stored. */
export function newRecoveryCodes(): { codes: string[]; hashes: string[] } {
  const codes = Array.from({ length: RECOVERY_CODE_COUNT }, () =>
    generateSecret({ length: RECOVERY_BYTES }).replace(/(.{4})(?=.)/g, "$1-"),
  );
  return { codes, hashes: codes.map(hashRecoveryCode) };
}

/**
 * Verifies a six-digit code from the authenticator app.
 * @returns the code's TOTP time step, or undefined if the code is wrong or was already used
 */
export async function verifyTotpCode(
  sealer: Sealer,
  userId: string,
  { secret, lastStep }: Pick<SecondFactor, "secret" | "lastStep">,
  code: string,
  now: Date,
): Promise<number | undefined> {
  const token = normalizeTypedCode(code);
  if (!/^\d{6}$/.test(token)) return undefined;
  const result = await verify({
    secret: sealer.decrypt(secret, userId),
    token,
    epoch: Math.floor(now.getTime() / 1000),
    epochTolerance: CLOCK_TOLERANCE_S,
    ...(lastStep > 0 && { afterTimeStep: lastStep }),
  });
  return result.valid && "timeStep" in result ? result.timeStep : undefined;
}

export interface SecondFactorContext {
  db: Db;
  sealer: Sealer;
  now: Date;
  ip: string;
}

/**
 * Checks the code if the account has a second factor. A correct code is marked as used, so that it can't be used again.
 * @throws SecondFactorNeededError, SecondFactorWrongError, TooManyTriesError
 */
export async function checkSecondFactor(
  context: SecondFactorContext,
  user: UserDoc,
  code: string | undefined,
): Promise<void> {
  const { secondFactor } = user;
  if (!secondFactor?.confirmedAt) return;
  if (code === undefined) throw new SecondFactorNeededError();
  const { db, ip, now } = context;
  const isCorrect = () => consumeCode(context, user._id, secondFactor, code);
  if (!(await checkWithLimits(db, codeLimits(user._id, ip), now, isCorrect)))
    throw new SecondFactorWrongError();
}

async function consumeCode(
  { db, sealer, now }: SecondFactorContext,
  _id: string,
  factor: SecondFactor,
  code: string,
) {
  const step = await verifyTotpCode(sealer, _id, factor, code, now);
  if (step !== undefined) {
    const stepUnusedFilter = { _id, "secondFactor.lastStep": { $lt: step } };
    return (
      (
        await users(db).updateOne(stepUnusedFilter, {
          $set: { "secondFactor.lastStep": step },
        })
      ).modifiedCount === 1
    );
  }
  const hash = hashRecoveryCode(code);
  const hasCodeFilter = { _id, "secondFactor.recovery": hash };
  return (
    (
      await users(db).updateOne(hasCodeFilter, {
        $pull: { "secondFactor.recovery": hash },
      })
    ).modifiedCount === 1
  );
}

/**
 * Signs and verifies the JWTs for access, e-mail verification and password reset. As RFC 8725 recommends, the algorithm
 * and the issuer are fixed, and each purpose has its own token type.
 */
import { errors, type JWTPayload, jwtVerify, SignJWT } from "jose";
import type { Env } from "#shared/settings/env";
import {
  ResetExpiredError,
  ResetTokenError,
  TokenExpiredError,
  TokenInvalidError,
  VerificationExpiredError,
  VerificationTokenError,
} from "../errors.ts";
import type { Keyring } from "./keys.ts";

const ALGORITHM = "EdDSA";
const ACCESS_TYPE = "at+jwt";
const VERIFY_TYPE = "verify-email+jwt";
const RESET_TYPE = "reset-password+jwt";
const CLOCK_TOLERANCE_S = 5;
export const VERIFICATION_TTL_S = 24 * 3600;
export const RESET_TTL_S = 30 * 60;

export interface AccessClaims {
  userId: string;
  sessionId: string;
  sessionVersion: number;
  /** The state of the session after the refresh that has issued the token. A login's token doesn't have it. */
  issuedWith?: { tokenHash: string; reissueCount: number };
}

export interface ResetClaims {
  userId: string;
  /** A digest of the current password hash. It changes with the password, so the token works only once. */
  passwordFingerprint: string;
  linkVersion: number;
}

export type TokenSettings = Pick<Env, "JWT_ISSUER" | "JWT_AUDIENCE" | "JWT_TTL_SECONDS">;

export class Tokens {
  readonly #keys: Keyring;
  readonly #settings: TokenSettings;
  constructor(keys: Keyring, settings: TokenSettings) {
    this.#keys = keys;
    this.#settings = settings;
  }

  /**
   * Signs an access token. It identifies the user and the session, but contains no roles. Roles are looked up when the
   * token is used, so a change applies within a second.
   */
  signAccess(
    { userId, sessionId, sessionVersion, issuedWith }: AccessClaims,
    now: Date,
  ): Promise<string> {
    return this.#sign(
      {
        sid: sessionId,
        sv: sessionVersion,
        rh: issuedWith?.tokenHash,
        rc: issuedWith?.reissueCount,
      },
      ACCESS_TYPE,
      userId,
      this.#settings.JWT_TTL_SECONDS,
      now,
    );
  }

  /**
   * Verifies an access token, and returns its claims.
   * @throws TokenExpiredError, TokenInvalidError
   */
  async readAccess(token: string, now: Date): Promise<AccessClaims> {
    const { sub, sid, sv, rh, rc } = await this.#verify(
      token,
      ACCESS_TYPE,
      now,
      TokenExpiredError,
      TokenInvalidError,
    );
    if (typeof sub !== "string" || typeof sid !== "string" || typeof sv !== "number")
      throw new TokenInvalidError();
    const claims = { userId: sub, sessionId: sid, sessionVersion: sv };
    return typeof rh === "string" && typeof rc === "number"
      ? { ...claims, issuedWith: { tokenHash: rh, reissueCount: rc } }
      : claims;
  }

  /** Signs the token that verifies an e-mail address. */
  signVerification(userId: string, email: string, now: Date): Promise<string> {
    return this.#sign({ email }, VERIFY_TYPE, userId, VERIFICATION_TTL_S, now);
  }

  /**
   * Checks a token for e-mail verification, and returns its claims.
   * @throws VerificationExpiredError, VerificationTokenError
   */
  async readVerification(
    token: string,
    now: Date,
  ): Promise<{ userId: string; email: string }> {
    const { sub, email } = await this.#verify(
      token,
      VERIFY_TYPE,
      now,
      VerificationExpiredError,
      VerificationTokenError,
    );
    if (typeof sub !== "string" || typeof email !== "string")
      throw new VerificationTokenError();
    return { userId: sub, email };
  }

  /**
   * @param isFirst true if the owner has never chosen a password. The claim tells an app to ask for the name too
   * @param email lets an app tell a password manager which account the new password belongs to
   */
  signReset(
    { userId, passwordFingerprint, linkVersion }: ResetClaims,
    now: Date,
    isFirst = false,
    email?: string,
  ): Promise<string> {
    const claims = { pw: passwordFingerprint, lv: linkVersion, first: isFirst, email };
    return this.#sign(claims, RESET_TYPE, userId, RESET_TTL_S, now);
  }

  /**
   * Verifies a token for a password reset, and returns its claims.
   * @throws ResetExpiredError, ResetTokenError
   */
  async readReset(token: string, now: Date): Promise<ResetClaims> {
    const {
      sub,
      pw,
      lv = 0,
    } = await this.#verify(token, RESET_TYPE, now, ResetExpiredError, ResetTokenError);
    if (typeof sub !== "string" || typeof pw !== "string" || typeof lv !== "number")
      throw new ResetTokenError();
    return { userId: sub, passwordFingerprint: pw, linkVersion: lv };
  }

  #sign(
    claims: JWTPayload,
    typ: string,
    subject: string,
    ttlSeconds: number,
    now: Date,
  ): Promise<string> {
    const issuedAt = Math.floor(now.getTime() / 1000);
    return new SignJWT(claims)
      .setProtectedHeader({ alg: ALGORITHM, typ, kid: this.#keys.signingKey.kid })
      .setSubject(subject)
      .setIssuer(this.#settings.JWT_ISSUER)
      .setAudience(this.#settings.JWT_AUDIENCE)
      .setIssuedAt(issuedAt)
      .setExpirationTime(issuedAt + ttlSeconds)
      .sign(this.#keys.signingKey.privateKey);
  }

  async #verify(
    token: string,
    typ: string,
    now: Date,
    ExpiredError: new () => Error,
    InvalidError: new () => Error,
  ): Promise<JWTPayload> {
    try {
      const resolveKey = async ({ kid }: { kid?: string }) => {
        const publicKey =
          kid === undefined ? undefined : await this.#keys.findPublicKey(kid, now);
        if (!publicKey) throw new InvalidError();
        return publicKey;
      };
      const { payload } = await jwtVerify(token, resolveKey, {
        algorithms: [ALGORITHM],
        typ,
        issuer: this.#settings.JWT_ISSUER,
        audience: this.#settings.JWT_AUDIENCE,
        requiredClaims: ["exp", "iat", "sub"],
        clockTolerance: CLOCK_TOLERANCE_S,
        currentDate: now,
      });
      return payload;
    } catch (error) {
      throw error instanceof errors.JWTExpired ? new ExpiredError() : new InvalidError();
    }
  }
}

/**
 * The tokens and rules for changing an e-mail address. The old and the new address each get a confirmation link, and
 * the address changes when both links have been used.
 */
import { DAY_MS, isId } from "#backbone/basics";
import { isEqualInConstantTime } from "#shared/access/signed";
import { EmailTokenError } from "../errors.ts";
import type { EmailChange } from "../model.ts";
import type { Keyring } from "../sessions/keys.ts";

export const EMAIL_CHANGE_TTL_MS = DAY_MS;
export type AddressSide = "old" | "new";
const SIDES: readonly AddressSide[] = ["old", "new"];

type HmacKeys = Pick<Keyring, "computeHmac">;

/** Builds the token for a confirmation link, in the form `{userId}.{changeId}.{old or new}.{HMAC}`. */
export function buildEmailToken(
  keys: HmacKeys,
  userId: string,
  changeId: string,
  side: AddressSide,
): string {
  const payload = `${userId}.${changeId}.${side}`;
  return `${payload}.${keys.computeHmac("email-change", payload)}`;
}

/**
 * Verifies the token of a confirmation link, and returns its parts.
 * @throws EmailTokenError if the token is malformed or forged
 */
export function readEmailToken(
  keys: HmacKeys,
  token: string,
): { userId: string; changeId: string; side: AddressSide } {
  const [userId = "", changeId = "", sideText] = token.split(".");
  const side = SIDES.find((candidate) => candidate === sideText);
  if (!isId(userId) || !isId(changeId) || !side) throw new EmailTokenError();
  if (!isEqualInConstantTime(token, buildEmailToken(keys, userId, changeId, side)))
    throw new EmailTokenError();
  return { userId, changeId, side };
}

/**
 * Marks the old or the new address as confirmed. Returns the updated change, and the address that is still unconfirmed
 * (null if both are confirmed).
 */
export function confirmSide(
  change: EmailChange,
  side: AddressSide,
): { next: EmailChange; waitingFor: AddressSide | null } {
  const confirmed = [...new Set([...change.confirmed, side])];
  return {
    next: { ...change, confirmed },
    waitingFor: SIDES.find((candidate) => !confirmed.includes(candidate)) ?? null,
  };
}

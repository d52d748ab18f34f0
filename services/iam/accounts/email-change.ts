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
export type AddressKind = "old" | "new";
const ADDRESS_KINDS: readonly AddressKind[] = ["old", "new"];

type HmacKeys = Pick<Keyring, "computeHmac">;

/** Builds the token for a confirmation link, in the form `{userId}.{changeId}.{old or new}.{HMAC}`. */
export function buildEmailToken(
  keys: HmacKeys,
  userId: string,
  changeId: string,
  side: AddressKind,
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
): { userId: string; changeId: string; side: AddressKind } {
  const [userId = "", changeId = "", kindText] = token.split(".");
  const side = ADDRESS_KINDS.find((candidate) => candidate === kindText);
  if (!isId(userId) || !isId(changeId) || !side) throw new EmailTokenError();
  if (!isEqualInConstantTime(token, buildEmailToken(keys, userId, changeId, side)))
    throw new EmailTokenError();
  return { userId, changeId, side };
}

/**
 * Marks the old or the new address as confirmed. Returns the updated change, and the address that is still unconfirmed
 * (null if both are confirmed).
 */
export function confirmAddress(
  change: EmailChange,
  side: AddressKind,
): { updatedChange: EmailChange; waitingFor: AddressKind | null } {
  const confirmed = [...new Set([...change.confirmed, side])];
  return {
    updatedChange: { ...change, confirmed },
    waitingFor: ADDRESS_KINDS.find((candidate) => !confirmed.includes(candidate)) ?? null,
  };
}

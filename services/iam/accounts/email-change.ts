/**
 * A change of the e-mail address must be confirmed through links to both the old and the new address. The second
 * confirmation changes it.
 */
import { DAY_MS, isId } from "#backbone/basics";
import { isSame } from "#shared/access/signed";
import { EmailTokenError } from "../errors.ts";
import type { EmailChange } from "../model.ts";
import type { Keyring } from "../sessions/keys.ts";

export const EMAIL_CHANGE_LIFE_MS = DAY_MS;
export type Side = "old" | "new";
const SIDES: readonly Side[] = ["old", "new"];

type Proofs = Pick<Keyring, "proofOf">;

/** `{user}.{change}.{side}.{proof}` */
export function emailTokenOf(
  keys: Proofs,
  userId: string,
  changeId: string,
  side: Side,
): string {
  const claim = `${userId}.${changeId}.${side}`;
  return `${claim}.${keys.proofOf("email-change", claim)}`;
}

/** @throws EmailTokenError */
export function readEmailToken(
  keys: Proofs,
  token: string,
): { userId: string; changeId: string; side: Side } {
  const [userId = "", changeId = "", named] = token.split(".");
  const side = SIDES.find((one) => one === named);
  if (!isId(userId) || !isId(changeId) || !side) throw new EmailTokenError();
  if (!isSame(token, emailTokenOf(keys, userId, changeId, side)))
    throw new EmailTokenError();
  return { userId, changeId, side };
}

/** @returns the change with this side confirmed, and the side that is still missing */
export function confirmedBy(
  change: EmailChange,
  side: Side,
): { next: EmailChange; waitingFor: Side | null } {
  const confirmed = [...new Set([...change.confirmed, side])];
  return {
    next: { ...change, confirmed },
    waitingFor: SIDES.find((one) => !confirmed.includes(one)) ?? null,
  };
}

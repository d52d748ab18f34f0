/**
 * Builds and verifies the token in an invitation's link, which has the form `{invitation id}.{HMAC}`. The token is sent
 * only by e-mail, so whoever has it can read the invited address's mail.
 */
import { isId } from "#backbone/basics";
import { isEqualInConstantTime } from "#shared/access/signed";
import { InvitationInvalidError } from "../errors.ts";
import type { Keyring } from "../sessions/keys.ts";

const PURPOSE = "invitation";

export const buildInvitationToken = (
  keys: Pick<Keyring, "computeHmac">,
  id: string,
): string => `${id}.${keys.computeHmac(PURPOSE, id)}`;

/**
 * Verifies the token, and returns the invitation's id.
 * @throws InvitationInvalidError if the token is malformed or forged
 */
export function readInvitationToken(
  keys: Pick<Keyring, "computeHmac">,
  token: string,
): string {
  const id = token.slice(0, token.indexOf("."));
  if (!isId(id) || !isEqualInConstantTime(token, buildInvitationToken(keys, id)))
    throw new InvitationInvalidError();
  return id;
}

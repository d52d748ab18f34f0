/** `{invitation id}.{proof}`. Having it proves access to the invited address. */
import { isId } from "#backbone/basics";
import { isSame } from "#shared/access/signed";
import { InvitationInvalidError } from "../errors.ts";
import type { Keyring } from "../sessions/keys.ts";

const PURPOSE = "invitation";

export const invitationTokenOf = (keys: Pick<Keyring, "proofOf">, id: string): string =>
  `${id}.${keys.proofOf(PURPOSE, id)}`;

/** @throws InvitationInvalidError */
export function readInvitationToken(
  keys: Pick<Keyring, "proofOf">,
  token: string,
): string {
  const id = token.slice(0, token.indexOf("."));
  if (!isId(id) || !isSame(token, invitationTokenOf(keys, id)))
    throw new InvitationInvalidError();
  return id;
}

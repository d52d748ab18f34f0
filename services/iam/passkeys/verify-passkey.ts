/** Checks the signature with which a device answers a challenge from `POST /auth/passkey/options`. */
import type { ParamsOf } from "#shared/contract";
import type { ActionContext } from "#shared/domain/implement";
import { PasskeyInvalidError } from "../errors.ts";
import type { UserDoc } from "../model.ts";
import { findUser } from "../repository.ts";
import { consumeChallenge, loadWebauthn, passkeys } from "./passkeys.ts";

/**
 * Returns the passkey's owner. An unknown passkey and a wrong signature cause the same error, so that the response
 * doesn't reveal which passkeys exist.
 * @throws PasskeyInvalidError
 */
export async function verifyPasskey(
  { deps, store, now }: Pick<ActionContext<"iam.passkeyLogin">, "deps" | "store" | "now">,
  credential: ParamsOf<"iam.passkeyLogin">["credential"],
): Promise<UserDoc> {
  const { userHandle, ...response } = credential.response;
  const passkey = await passkeys(store.db).findOne({ _id: credential.id });
  if (!passkey) throw new PasskeyInvalidError();
  const { verifyAuthenticationResponse } = await loadWebauthn();
  const { _id: id, counter, transports, publicKey, userId } = passkey;
  const verification = await verifyAuthenticationResponse({
    response: {
      ...credential,
      response: { ...response, ...(userHandle && { userHandle }) },
    },
    expectedChallenge: consumeChallenge(store.db, null, now),
    expectedOrigin: deps.relyingParty.origins,
    expectedRPID: deps.relyingParty.id,
    credential: {
      id,
      counter,
      transports,
      publicKey: new Uint8Array(Buffer.from(publicKey, "base64url")),
    },
  }).catch(() => undefined);
  const user = verification?.verified ? await findUser(store.db, userId) : null;
  if (!verification || !user?.emailVerifiedAt) throw new PasskeyInvalidError();
  const usageFields = {
    counter: verification.authenticationInfo.newCounter,
    lastUsedAt: now,
  };
  await passkeys(store.db).updateOne({ _id: id }, { $set: usageFields });
  return user;
}

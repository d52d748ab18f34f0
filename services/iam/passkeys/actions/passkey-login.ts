import { implement } from "#shared/domain/implement";
import { PasskeyInvalidError } from "../../errors.ts";
import { findUser } from "../../repository.ts";
import { openSession } from "../../sessions/open-session.ts";
import { consumeChallenge, loadWebauthn, passkeys, saveChallenge } from "../passkeys.ts";

export const passkeyLoginOptions = implement(
  "iam.passkeyLoginOptions",
  async ({ deps, store, now }) => {
    const { generateAuthenticationOptions } = await loadWebauthn();
    const options = await generateAuthenticationOptions({
      rpID: deps.relyingParty.id,
      userVerification: "required",
    });
    await saveChallenge(store.db, options.challenge, null, now);
    return { options: { ...options } };
  },
);

/**
 * Logs a user in with a passkey. An unknown passkey and a wrong signature cause the same error, so that the response
 * doesn't reveal which passkeys exist.
 */
export const passkeyLogin = implement("iam.passkeyLogin", async (context) => {
  const { deps, params, store, now } = context;
  const { userHandle, ...response } = params.credential.response;
  const passkey = await passkeys(store.db).findOne({ _id: params.credential.id });
  if (!passkey) throw new PasskeyInvalidError();
  const { verifyAuthenticationResponse } = await loadWebauthn();
  const { _id: id, counter, transports, publicKey, userId } = passkey;
  const verification = await verifyAuthenticationResponse({
    response: {
      ...params.credential,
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
  return openSession(context, user, { device: params.device, isPasswordOnly: false });
});

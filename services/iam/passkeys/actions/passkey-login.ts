import { implement } from "#shared/domain/implement";
import { PasskeyInvalidError } from "../../errors.ts";
import { findUser } from "../../repository.ts";
import { openSession } from "../../sessions/open-session.ts";
import { keepChallenge, passkeys, takeChallenge, webauthn } from "../passkeys.ts";

export const passkeyLoginOptions = implement(
  "iam.passkeyLoginOptions",
  async ({ deps, store, now }) => {
    const { generateAuthenticationOptions } = await webauthn();
    const options = await generateAuthenticationOptions({
      rpID: deps.party.id,
      userVerification: "required",
    });
    await keepChallenge(store.db, options.challenge, null, now);
    return { options: { ...options } };
  },
);

/** Returns the same error for unknown and deleted passkeys and for wrong signatures. */
export const passkeyLogin = implement("iam.passkeyLogin", async (context) => {
  const { deps, params, store, now } = context;
  const { userHandle, ...response } = params.credential.response;
  const known = await passkeys(store.db).findOne({ _id: params.credential.id });
  if (!known) throw new PasskeyInvalidError();
  const { verifyAuthenticationResponse } = await webauthn();
  const { _id: id, counter, transports, publicKey, userId } = known;
  const verified = await verifyAuthenticationResponse({
    response: {
      ...params.credential,
      response: { ...response, ...(userHandle && { userHandle }) },
    },
    expectedChallenge: takeChallenge(store.db, null, now),
    expectedOrigin: deps.party.origins,
    expectedRPID: deps.party.id,
    credential: {
      id,
      counter,
      transports,
      publicKey: new Uint8Array(Buffer.from(publicKey, "base64url")),
    },
  }).catch(() => undefined);
  const user = verified?.verified ? await findUser(store.db, userId) : null;
  if (!verified || !user?.emailVerifiedAt) throw new PasskeyInvalidError();
  const used = { counter: verified.authenticationInfo.newCounter, lastUsedAt: now };
  await passkeys(store.db).updateOne({ _id: id }, { $set: used });
  return openSession(context, user, params.device);
});

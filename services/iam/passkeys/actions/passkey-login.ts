import { implement } from "#shared/domain/implement";
import { openSession } from "../../sessions/open-session.ts";
import { loadWebauthn, saveChallenge } from "../passkeys.ts";
import { verifyPasskey } from "../verify-passkey.ts";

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

export const passkeyLogin = implement("iam.passkeyLogin", async (context) => {
  const { credential, device } = context.params;
  const user = await verifyPasskey(context, credential);
  return openSession(context, user, { device, isPasswordOnly: false });
});

import { type ActionContext, implement } from "#shared/domain/implement";
import { PasskeyInvalidError, ProofMissingError } from "../../errors.ts";
import { verifyPasskey } from "../../passkeys/verify-passkey.ts";
import { sessions } from "../../repository.ts";
import { reauthenticate } from "../reauthenticate.ts";

export const confirmSession = implement("iam.confirmSession", async (context) => {
  const { actor, deps, store } = context;
  await checkProof(context);
  await store.inTransaction((tx) =>
    sessions(tx).updateOne({ _id: actor.sessionId }, { $set: { confirmedAt: tx.now } }),
  );
  deps.invalidateActorCache(actor.userId);
  return {};
});

async function checkProof(context: ActionContext<"iam.confirmSession">): Promise<void> {
  const { credential, currentPassword, ...secondFactor } = context.params;
  if (credential) {
    const owner = await verifyPasskey(context, credential);
    if (owner._id !== context.actor.userId) throw new PasskeyInvalidError();
  } else if (currentPassword === undefined) throw new ProofMissingError();
  else await reauthenticate(context, { currentPassword, ...secondFactor });
}

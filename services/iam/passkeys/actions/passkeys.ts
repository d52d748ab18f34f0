import { NotFoundError, newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { PasskeyInvalidError, TooManyPasskeysError } from "../../errors.ts";
import { publishSecurityChanged } from "../../events.ts";
import { reauthenticate } from "../../sessions/reauthenticate.ts";
import {
  consumeChallenge,
  loadWebauthn,
  MAX_PASSKEYS,
  type PasskeyDoc,
  passkeys,
  saveChallenge,
  viewPasskey,
} from "../passkeys.ts";

export const passkeyOptions = implement("iam.passkeyOptions", async (context) => {
  const {
    _id: userId,
    email,
    displayName,
  } = await reauthenticate(context, context.params);
  const { db } = context.store;
  const existingPasskeys = await passkeys(db).find({ userId }).toArray();
  if (existingPasskeys.length >= MAX_PASSKEYS)
    throw new TooManyPasskeysError(MAX_PASSKEYS);
  const { generateRegistrationOptions } = await loadWebauthn();
  const options = await generateRegistrationOptions({
    rpName: context.deps.issuer,
    rpID: context.deps.relyingParty.id,
    userName: email,
    userDisplayName: displayName,
    userID: new TextEncoder().encode(userId),
    excludeCredentials: existingPasskeys.map(({ _id: id, transports }) => ({
      id,
      transports,
    })),
    authenticatorSelection: { residentKey: "required", userVerification: "required" },
  });
  await saveChallenge(db, options.challenge, userId, context.now);
  return { options: { ...options } };
});

export const createPasskey = implement(
  "iam.createPasskey",
  async ({ deps, params, actor, store, now }) => {
    const { userId } = actor;
    const { verifyRegistrationResponse } = await loadWebauthn();
    const verification = await verifyRegistrationResponse({
      response: params.credential,
      expectedChallenge: consumeChallenge(store.db, userId, now),
      expectedOrigin: deps.relyingParty.origins,
      expectedRPID: deps.relyingParty.id,
    }).catch(() => undefined);
    if (!verification?.verified) throw new PasskeyInvalidError();
    const {
      id,
      publicKey,
      counter,
      transports = [],
    } = verification.registrationInfo.credential;
    const doc: PasskeyDoc = {
      _id: id,
      id: newId(),
      userId,
      name: params.name,
      publicKey: Buffer.from(publicKey).toString("base64url"),
      counter,
      transports,
      createdAt: now,
      lastUsedAt: null,
    };
    return store.inTransaction(async (tx) => {
      const collection = passkeys(tx);
      // Checks the limit again, because the user may have started adding several passkeys while only one more was
      // allowed.
      const limit = { collection: passkeys, per: { userId }, most: MAX_PASSKEYS };
      if (!(await canAddWithinLimit(tx, limit)))
        throw new TooManyPasskeysError(MAX_PASSKEYS);
      await collection.insertOne(doc).catch((error: unknown) => {
        throw isDuplicateKey(error) ? new PasskeyInvalidError() : error;
      });
      publishSecurityChanged(tx, userId, "passkey_added");
      return viewPasskey(doc);
    });
  },
);

export const listPasskeys = implement("iam.listPasskeys", ({ params, actor, store }) =>
  findPage(passkeys(store.db), { userId: actor.userId }, params, viewPasskey, {
    key: "id",
  }),
);

export const deletePasskey = implement(
  "iam.deletePasskey",
  async ({ params: { id }, actor: { userId }, store }) => {
    await store.inTransaction(async (tx) => {
      const { deletedCount } = await passkeys(tx).deleteOne({ id, userId });
      if (deletedCount === 0) throw new NotFoundError("The passkey");
      publishSecurityChanged(tx, userId, "passkey_removed");
    });
    return {};
  },
);

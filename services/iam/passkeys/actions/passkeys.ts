import { NotFoundError, newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { hasRoom } from "#shared/mongo/limits";
import { PasskeyInvalidError, TooManyPasskeysError } from "../../errors.ts";
import { prove } from "../../sessions/reauthenticate.ts";
import {
  keepChallenge,
  MOST_PASSKEYS,
  type PasskeyDoc,
  passkeys,
  takeChallenge,
  viewPasskey,
  webauthn,
} from "../passkeys.ts";

export const passkeyOptions = implement("iam.passkeyOptions", async (context) => {
  const { _id: userId, email, displayName } = await prove(context, context.params);
  const { db } = context.store;
  const known = await passkeys(db).find({ userId }).toArray();
  if (known.length >= MOST_PASSKEYS) throw new TooManyPasskeysError(MOST_PASSKEYS);
  const { generateRegistrationOptions } = await webauthn();
  const options = await generateRegistrationOptions({
    rpName: context.deps.issuer,
    rpID: context.deps.party.id,
    userName: email,
    userDisplayName: displayName,
    userID: new TextEncoder().encode(userId),
    excludeCredentials: known.map(({ _id: id, transports }) => ({ id, transports })),
    authenticatorSelection: { residentKey: "required", userVerification: "required" },
  });
  await keepChallenge(db, options.challenge, userId, context.now);
  return { options: { ...options } };
});

export const createPasskey = implement(
  "iam.createPasskey",
  async ({ deps, params, actor, store, now }) => {
    const { userId } = actor;
    const { verifyRegistrationResponse } = await webauthn();
    const verified = await verifyRegistrationResponse({
      response: params.credential,
      expectedChallenge: takeChallenge(store.db, userId, now),
      expectedOrigin: deps.party.origins,
      expectedRPID: deps.party.id,
    }).catch(() => undefined);
    if (!verified?.verified) throw new PasskeyInvalidError();
    const {
      id,
      publicKey,
      counter,
      transports = [],
    } = verified.registrationInfo.credential;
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
      const all = passkeys(tx);
      // Several passkeys may have been begun while there was room for one.
      const limit = { collection: passkeys, per: { userId }, most: MOST_PASSKEYS };
      if (!(await hasRoom(tx, limit))) throw new TooManyPasskeysError(MOST_PASSKEYS);
      await all.insertOne(doc).catch((error: unknown) => {
        throw isDuplicateKey(error) ? new PasskeyInvalidError() : error;
      });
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
    });
    return {};
  },
);

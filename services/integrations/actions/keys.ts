import { randomBytes } from "node:crypto";
import { DAY_MS, later, NotFoundError, newId } from "#backbone/basics";
import { checkSessionConfirmed } from "#shared/access/confirmed-session";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type ApiKeyDoc, formatApiKey, hashKey, managesAll, viewKey } from "../model.ts";
import { disableEndpoints, keys } from "../repository.ts";

export const createKey = implement(
  "integrations.createKey",
  async ({ params, actor, store, now }) => {
    const { expiresInDays = 365, ...keyFields } = params;
    if (!managesAll(actor, keyFields.buildingIds))
      throw new NotFoundError("One of the buildings");
    checkSessionConfirmed(actor);
    const secret = randomBytes(32).toString("base64url");
    const doc: ApiKeyDoc = {
      _id: newId(),
      ownerId: actor.userId,
      ...keyFields,
      hash: hashKey(secret),
      createdAt: now,
      expiresAt: later(now, expiresInDays * DAY_MS),
      lastUsedAt: null,
    };
    await store.inTransaction(async (tx) => {
      keys(tx).later.insertOne(doc);
      const { _id: keyId, ownerId } = doc;
      tx.publish("api_key.created", { keyId, ownerId }, { aggregateId: keyId });
    });
    return { ...viewKey(doc), key: formatApiKey(doc._id, secret) };
  },
);

export const listKeys = implement(
  "integrations.listKeys",
  ({ params, actor, store: { db } }) =>
    findPage(keys(db), { ownerId: actor.userId }, params, viewKey),
);

export const revokeKey = implement(
  "integrations.revokeKey",
  async ({ params: { id }, actor, store }) => {
    await store.inTransaction(async (tx) => {
      const { userId: ownerId } = actor;
      const { deletedCount } = await keys(tx).deleteOne({ _id: id, ownerId });
      if (deletedCount === 0) throw new NotFoundError("The API key");
      await disableEndpoints(tx, { ownerId, keyId: id }, "key_ended");
      await disableEndpoints(
        tx,
        { "secretBy.userId": ownerId, "secretBy.keyId": id },
        "secret_exposed",
      );
    });
    return {};
  },
);

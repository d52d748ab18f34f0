import { HOUR_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { ApiKeyInvalidError } from "../errors.ts";
import { buildKeyActor, isValidSecret, parseApiKey } from "../model.ts";
import { findKey, keys } from "../repository.ts";

/**
 * Verifies an API key, and returns the user and scopes with which the request runs. The result is not cached, so that a
 * revoked key stops working immediately.
 */
export const authenticate = implement(
  "integrations.authenticate",
  async ({ params, store: { db }, now, call }) => {
    const parsedKey = parseApiKey(params.key);
    const key = parsedKey && (await findKey(db, parsedKey.id));
    if (!key || !isValidSecret(key, parsedKey.secret, now))
      throw new ApiKeyInvalidError();
    const owner = await call("iam.getActor", { userId: key.ownerId });
    const actor = buildKeyActor(key, owner);
    if (actor.roles.length === 0) throw new ApiKeyInvalidError();
    // `lastUsedAt` is updated at most once an hour, so that a busy key does not cause a write for every request.
    if (now.getTime() - (key.lastUsedAt?.getTime() ?? 0) > HOUR_MS)
      await keys(db).updateOne({ _id: key._id }, { $set: { lastUsedAt: now } });
    return { actor, scopes: key.scopes };
  },
);

import { HOUR_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { ApiKeyInvalidError } from "../errors.ts";
import { actorOfKey, isValidSecret, parseApiKey } from "../model.ts";
import { findKey, keys } from "../repository.ts";

/** Not cached, so that revoked keys stop working immediately. */
export const authenticate = implement(
  "integrations.authenticate",
  async ({ params, store: { db }, now, call }) => {
    const sent = parseApiKey(params.key);
    const key = sent && (await findKey(db, sent.id));
    if (!key || !isValidSecret(key, sent.secret, now)) throw new ApiKeyInvalidError();
    const owner = await call("iam.getActor", { userId: key.ownerId });
    const actor = actorOfKey(key, owner);
    if (actor.roles.length === 0) throw new ApiKeyInvalidError();
    // Precise to the hour, so that a busy key causes one write per hour.
    if (now.getTime() - (key.lastUsedAt?.getTime() ?? 0) > HOUR_MS)
      await keys(db).updateOne({ _id: key._id }, { $set: { lastUsedAt: now } });
    return { actor, scopes: key.scopes };
  },
);

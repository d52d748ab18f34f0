import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { pushSubscriptions, SUBSCRIPTIONS } from "../../repository.ts";
import {
  checkEndpoint,
  checkKeys,
  MAX_SUBSCRIPTIONS,
  type SubscriptionDoc,
  viewSubscription,
} from "../push-subscription.ts";

export const pushKey = implement(
  "notifications.pushKey",
  async ({ deps: { pushKey: key } }) => ({
    publicKey: key === "" ? null : key,
  }),
);

/**
 * Registers a browser for push messages. If the same user subscribes it again, the subscription keeps its id. If
 * another user subscribes it, the first user's subscription is deleted.
 */
export const createPushSubscription = implement(
  "notifications.createPushSubscription",
  ({ params: { endpoint, keys }, actor: { userId, sessionId }, store, deps }) => {
    checkEndpoint(endpoint, deps.pushHosts);
    checkKeys(keys);
    return store.inTransaction(async (tx) => {
      await tx.lock(`${SUBSCRIPTIONS}/${userId}`);
      const collection = pushSubscriptions(tx);
      const existingSubscription = await collection.findOne({ endpoint });
      if (existingSubscription && existingSubscription.userId !== userId)
        await collection.deleteOne({ _id: existingSubscription._id });
      const ownSubscription =
        existingSubscription?.userId === userId ? existingSubscription : undefined;
      const doc: SubscriptionDoc = {
        _id: ownSubscription?._id ?? newId(),
        userId,
        endpoint,
        keys,
        createdAt: ownSubscription?.createdAt ?? tx.now,
        registeredAt: tx.now,
        sessionId,
      };
      const { _id, ...fields } = doc;
      await collection.updateOne({ _id }, { $set: fields }, { upsert: true });
      const userSubscriptions = await collection
        .find({ userId }, { sort: { _id: -1 } })
        .toArray();
      const excessIds = userSubscriptions
        .slice(MAX_SUBSCRIPTIONS)
        .map((subscription) => subscription._id);
      if (excessIds.length > 0) await collection.deleteMany({ _id: { $in: excessIds } });
      return viewSubscription(doc);
    });
  },
);

export const listPushSubscriptions = implement(
  "notifications.listPushSubscriptions",
  ({ params, actor, store }) =>
    findPage(
      pushSubscriptions(store.db),
      { userId: actor.userId },
      params,
      viewSubscription,
    ),
);

export const deletePushSubscription = implement(
  "notifications.deletePushSubscription",
  ({ params, actor, store }) =>
    store.inTransaction(async (tx) => {
      const ownFilter = { _id: params.id, userId: actor.userId };
      const { deletedCount } = await pushSubscriptions(tx).deleteOne(ownFilter);
      if (deletedCount === 0) throw new NotFoundError("The push subscription");
      return {};
    }),
);

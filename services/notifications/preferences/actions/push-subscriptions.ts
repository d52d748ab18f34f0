import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { SUBSCRIPTIONS, subscriptionsOf } from "../../repository.ts";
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

/** A browser that subscribes again keeps its id; if another person uses it, they become its owner. */
export const createPushSubscription = implement(
  "notifications.createPushSubscription",
  ({ params: { endpoint, keys }, actor: { userId }, store, deps }) => {
    checkEndpoint(endpoint, deps.pushHosts);
    checkKeys(keys);
    return store.inTransaction(async (tx) => {
      await tx.lock(`${SUBSCRIPTIONS}/${userId}`);
      const collection = subscriptionsOf(tx);
      const known = await collection.findOne({ endpoint });
      if (known && known.userId !== userId)
        await collection.deleteOne({ _id: known._id });
      const same = known?.userId === userId ? known : undefined;
      const doc: SubscriptionDoc = {
        _id: same?._id ?? newId(),
        userId,
        endpoint,
        keys,
        createdAt: same?.createdAt ?? tx.now,
      };
      const { _id, ...fields } = doc;
      await collection.updateOne({ _id }, { $set: fields }, { upsert: true });
      const all = await collection.find({ userId }, { sort: { _id: -1 } }).toArray();
      const old = all.slice(MAX_SUBSCRIPTIONS).map((one) => one._id);
      if (old.length > 0) await collection.deleteMany({ _id: { $in: old } });
      return viewSubscription(doc);
    });
  },
);

export const listPushSubscriptions = implement(
  "notifications.listPushSubscriptions",
  ({ params, actor, store }) =>
    findPage(
      subscriptionsOf(store.db),
      { userId: actor.userId },
      params,
      viewSubscription,
    ),
);

export const deletePushSubscription = implement(
  "notifications.deletePushSubscription",
  ({ params, actor, store }) =>
    store.inTransaction(async (tx) => {
      const own = { _id: params.id, userId: actor.userId };
      const { deletedCount } = await subscriptionsOf(tx).deleteOne(own);
      if (deletedCount === 0) throw new NotFoundError("The push subscription");
      return {};
    }),
);

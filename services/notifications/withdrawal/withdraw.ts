/** When somebody loses a role, this job withdraws their notifications about what they may not read without it. */
import { type Backbone, type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { later, newId } from "#backbone/basics";
import { ONCE_MORE_AFTER_MS } from "#backbone/support";
import { ROLES, type RoleDoc } from "../directory/directory.ts";
import type { DeliveryDoc, NotificationDoc } from "../model.ts";
import { DELIVERIES, NOTIFICATIONS, notifications } from "../repository.ts";
import { createAccessCheck } from "./subject-access.ts";

const WITHDRAW = "withdraw";
/** Number of notifications per transaction. */
const PORTION = 100;

interface WithdrawData {
  userId: string;
}

/** The second run finds the notifications that were being written during the first. */
export const planWithdrawal = (userId: string, now: Date): NewJob<WithdrawData>[] =>
  [now, later(now, ONCE_MORE_AFTER_MS)].map((dueAt) => ({
    kind: WITHDRAW,
    key: newId(),
    data: { userId },
    dueAt,
  }));

export const withdrawUnreadable: JobKind<"notifications", WithdrawData> = {
  kind: WITHDRAW,
  async run({ data: { userId } }, { call, deps, store }) {
    const { exists } = await call("iam.userExists", { userId });
    if (!exists) return async () => {};
    const actor = await call("iam.getActor", { userId });
    const mayRead = createAccessCheck(actor, deps.callAs(actor));
    const all = notifications(store.db).find({ userId }, { batchSize: PORTION });
    const lost: NotificationDoc[] = [];
    for await (const doc of all) {
      if (!(await mayRead(doc))) lost.push(doc);
      if (lost.length < PORTION) continue;
      const portion = lost.splice(0);
      await store.inTransaction((tx) => withdraw(tx, userId, portion));
    }
    return (tx) => withdraw(tx, userId, lost);
  },
  ...untilDone,
};

/** The rows stay without their texts, because their keys keep a replayed event from notifying again. */
async function withdraw(
  tx: Tx<"notifications">,
  userId: string,
  docs: readonly NotificationDoc[],
): Promise<void> {
  if (docs.length === 0) return;
  const ids = { $in: docs.map(({ _id }) => _id) };
  const stored = tx.collection<NotificationDoc>(NOTIFICATIONS);
  await stored.updateMany(
    { _id: ids, status: "queued" },
    { $set: { status: "dropped", settledAt: tx.now } },
  );
  await stored.updateMany(
    { _id: ids },
    { $set: { blank: true }, $unset: { variables: 1, title: 1, body: 1, reached: 1 } },
  );
  const copies = tx.collection<DeliveryDoc>(DELIVERIES);
  await copies.deleteMany({ notificationId: ids });
  // The copy of a digest does not say which notifications it contains.
  if (docs.some(({ digestAt }) => digestAt))
    await copies.deleteMany({ userId, notificationId: /^digest-/ });
}

/** Covers the roles that were revoked under release 1.0.0. It is no migration, because those can't schedule jobs. */
export async function planMissedWithdrawals(backbone: Backbone): Promise<void> {
  const cause = { correlationId: newId(), actorId: "system:notifications" };
  const store = backbone.store("notifications", cause);
  const missed = { held: false, isWithdrawn: { $ne: true } };
  for (const userId of await store.db
    .collection<RoleDoc>(ROLES)
    .distinct("userId", missed))
    await store.inTransaction(async (tx) => {
      const { modifiedCount } = await tx
        .collection<RoleDoc>(ROLES)
        .updateMany({ userId, ...missed }, { $set: { isWithdrawn: true } });
      if (modifiedCount > 0) await tx.schedule(...planWithdrawal(userId, tx.now));
    });
}

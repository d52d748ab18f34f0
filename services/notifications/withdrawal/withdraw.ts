/** When a right ends, this job withdraws the notifications about what their readers may no longer read. */
import { type Backbone, type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { later, newId } from "#backbone/basics";
import { isInfrastructureFailure, SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { residents, roles } from "../directory/directory.ts";
import type { NotificationDoc, Subject } from "../model.ts";
import { deliveries, notifications, people } from "../repository.ts";
import { createAccessCheck } from "./subject-access.ts";

const WITHDRAW = "withdraw";
/** Number of notifications per transaction. */
const PORTION = 100;

/** The notifications to check: those of a person, those about a subject, or one. */
type Scope =
  | { userId: string; subject?: Subject }
  | { subject: Subject }
  | { _id: string };

export const checkJob = (data: Scope, dueAt: Date): NewJob<Scope> => ({
  kind: WITHDRAW,
  key: newId(),
  data,
  dueAt,
});

/** Call it for every event that can end a right. The second run finds what was being written during the first. */
export async function rightsEnded(tx: Tx<"notifications">, scope: Scope): Promise<void> {
  if ("userId" in scope)
    await people(tx).updateOne(
      { _id: scope.userId, deleted: false },
      { $set: { hasLostRights: true } },
    );
  await tx.schedule(
    checkJob(scope, tx.now),
    checkJob(scope, later(tx.now, SECOND_ERASURE_DELAY_MS)),
  );
}

const NOT_WITHDRAWN = {
  $or: [{ blank: { $exists: false } }, { variables: { $exists: true } }],
};

export const withdrawUnreadable: JobKind<"notifications", Scope> = {
  kind: WITHDRAW,
  async run({ data }, tools) {
    const { store } = tools;
    const { subject, ...whose } = { subject: undefined, ...data };
    const about = subject && { "subject.type": subject.type, "subject.id": subject.id };
    const filter = { ...whose, ...about, ...NOT_WITHDRAWN };
    const mayRead = createAccessCheck(tools);
    const lost: NotificationDoc[] = [];
    // A service that is away holds up only the notifications about its own subjects.
    const outages = new Map<string | undefined, unknown>();
    for await (const doc of notifications(store.db).find(filter, {
      batchSize: PORTION,
    })) {
      if (outages.has(doc.subject?.type)) continue;
      try {
        if (!(await mayRead(doc))) lost.push(doc);
      } catch (error) {
        if (!isInfrastructureFailure(error)) throw error;
        outages.set(doc.subject?.type, error);
      }
      if (lost.length < PORTION) continue;
      const portion = lost.splice(0);
      await store.inTransaction((tx) => withdraw(tx, portion));
    }
    if (outages.size === 0) return (tx) => withdraw(tx, lost);
    await store.inTransaction((tx) => withdraw(tx, lost));
    throw [...outages.values()][0];
  },
  ...untilDone,
};

/** The rows stay without their texts, because their keys keep a replayed event from notifying again. */
async function withdraw(
  tx: Tx<"notifications">,
  docs: readonly NotificationDoc[],
): Promise<void> {
  if (docs.length === 0) return;
  const ids = { $in: docs.map(({ _id }) => _id) };
  const stored = notifications(tx);
  await stored.updateMany(
    { _id: ids, status: "queued" },
    { $set: { status: "dropped", settledAt: tx.now } },
  );
  await stored.updateMany(
    { _id: ids },
    { $set: { blank: true }, $unset: { variables: 1, title: 1, body: 1, reached: 1 } },
  );
  const copies = deliveries(tx);
  await copies.deleteMany({ notificationId: ids });
  // The copy of a digest does not say which notifications it contains.
  const userIds = docs.flatMap(({ digestAt, userId }) => (digestAt ? userId : []));
  if (userIds.length > 0)
    await copies.deleteMany({ userId: { $in: userIds }, notificationId: /^digest-/ });
}

/**
 * Covers the rights that ended under earlier releases, which also counted tradespeople as neighbours. It is no migration,
 * because those can't schedule jobs.
 */
export async function planMissedWithdrawals(backbone: Backbone): Promise<void> {
  const cause = { correlationId: newId(), actorId: "system:notifications" };
  const store = backbone.store("notifications", cause);
  const { db } = store;
  const concerned = await Promise.all([
    roles(db).distinct("userId", { $or: [{ held: false }, { role: "provider" }] }),
    residents(db).distinct("userId", { verified: false, pending: { $ne: true } }),
  ]);
  const missed = await people(db).distinct("_id", {
    _id: { $in: concerned.flat() },
    deleted: false,
    hasLostRights: { $exists: false },
  });
  for (let at = 0; at < missed.length; at += PORTION)
    await store.inTransaction(async (tx) => {
      for (const userId of missed.slice(at, at + PORTION))
        await rightsEnded(tx, { userId });
    });
}

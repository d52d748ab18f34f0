/**
 * The job that runs after a user has lost a right. It withdraws the notifications about things that their recipient may
 * no longer read.
 */
import { type JobKind, type NewJob, type Tx, untilDone } from "#backbone";
import { later, newId } from "#backbone/basics";
import { isInfrastructureFailure, SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import type { NotificationDoc, NotificationSubject } from "../model.ts";
import { deliveries, notifications, people } from "../repository.ts";
import { createAccessCheck } from "./subject-access.ts";

const WITHDRAW_JOB_KIND = "withdraw";
/** The number of notifications that one transaction handles. */
const BATCH_SIZE = 100;

/** Selects the notifications to check: those of one user, those about one subject, or a single notification. */
type Scope =
  | { userId: string; subject?: NotificationSubject }
  | { subject: NotificationSubject }
  | { _id: string };

export const buildAccessCheckJob = (data: Scope, dueAt: Date): NewJob<Scope> => ({
  kind: WITHDRAW_JOB_KIND,
  key: newId(),
  data,
  dueAt,
});

/**
 * Schedules two jobs that hide the notifications whose recipient may no longer read what they are about. Call it for
 * every event that can take away a right. The second job runs later, to catch notifications that were not yet committed
 * when the first job ran.
 */
export async function scheduleAccessChecks(
  tx: Tx<"notifications">,
  scope: Scope,
): Promise<void> {
  if ("userId" in scope)
    await people(tx).updateOne(
      { _id: scope.userId, deleted: false },
      { $set: { hasLostRights: true } },
    );
  await tx.schedule(
    buildAccessCheckJob(scope, tx.now),
    buildAccessCheckJob(scope, later(tx.now, SECOND_ERASURE_DELAY_MS)),
  );
}

const NOT_WITHDRAWN = {
  $or: [{ blank: { $exists: false } }, { variables: { $exists: true } }],
};

export const withdrawUnreadable: JobKind<"notifications", Scope> = {
  kind: WITHDRAW_JOB_KIND,
  async run({ data }, tools) {
    const { store } = tools;
    const { subject, ...scopeFilter } = { subject: undefined, ...data };
    const subjectFilter = subject && {
      "subject.type": subject.type,
      "subject.id": subject.id,
    };
    const filter = { ...scopeFilter, ...subjectFilter, ...NOT_WITHDRAWN };
    const mayRead = createAccessCheck(tools);
    const unreadableDocs: NotificationDoc[] = [];
    // If the service that checks access to one type of object (such as tickets) is down, the notifications about that
    // type are skipped, and the others are still checked. The job then fails at the end, so that it is retried.
    const errorsBySubjectType = new Map<string | undefined, unknown>();
    for await (const doc of notifications(store.db).find(filter, {
      batchSize: BATCH_SIZE,
    })) {
      if (errorsBySubjectType.has(doc.subject?.type)) continue;
      try {
        if (!(await mayRead(doc))) unreadableDocs.push(doc);
      } catch (error) {
        if (!isInfrastructureFailure(error)) throw error;
        errorsBySubjectType.set(doc.subject?.type, error);
      }
      if (unreadableDocs.length < BATCH_SIZE) continue;
      const batch = unreadableDocs.splice(0);
      await store.inTransaction((tx) => withdraw(tx, batch));
    }
    if (errorsBySubjectType.size === 0) return (tx) => withdraw(tx, unreadableDocs);
    await store.inTransaction((tx) => withdraw(tx, unreadableDocs));
    throw [...errorsBySubjectType.values()][0];
  },
  ...untilDone,
};

/**
 * Hides the notifications and erases their texts. The documents are not deleted, because their unique keys keep a
 * replayed event from notifying the same people again.
 */
export async function withdraw(
  tx: Tx<"notifications">,
  docs: readonly NotificationDoc[],
): Promise<void> {
  if (docs.length === 0) return;
  const ids = { $in: docs.map(({ _id }) => _id) };
  const collection = notifications(tx);
  await collection.updateMany(
    { _id: ids, status: "queued" },
    { $set: { status: "dropped", settledAt: tx.now } },
  );
  await collection.updateMany(
    { _id: ids },
    { $set: { blank: true }, $unset: { variables: 1, reached: 1 } },
  );
  const storedDeliveries = deliveries(tx);
  await storedDeliveries.deleteMany({ notificationId: ids });
  // A stored digest doesn't record which notifications it contains, so all stored digests of these users are deleted.
  const userIds = docs.flatMap(({ digestAt, userId }) => (digestAt ? userId : []));
  if (userIds.length > 0)
    await storedDeliveries.deleteMany({
      userId: { $in: userIds },
      notificationId: /^digest-/,
    });
}

/** Stores the results of external messages, and disables invalid addresses. */
import type { EndTogether, NewJob, Settle, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { fieldOf, isPersonal, type OutsideChannel } from "../channels/schemas.ts";
import { publishFailed, publishSent } from "../events.ts";
import type { NotificationDoc } from "../model.ts";
import { deliveries, notifications, people, pushSubscriptions } from "../repository.ts";
import { failureOf, failures } from "./failures.ts";

export type Outcome =
  | { status: "sent" }
  | { status: "dropped" }
  /** `unlessReached`: report a failure only if no address has received it. */
  | { status: "failed"; reason: string; unlessReached?: true };

/** Notifications with the same result, and the addresses found invalid. */
export interface Ending {
  ids: readonly string[];
  outcome: Outcome;
  dead?: readonly DeadAddress[];
  /** The job that finds the result, if it is not known yet. */
  next?: NewJob;
}

export const recordOutcome =
  (
    ids: readonly string[],
    outcome: Outcome,
    dead: readonly DeadAddress[] = [],
  ): Settle<"notifications"> =>
  (tx) =>
    recordOutcomes([{ tx, end: { ids, outcome, dead } }]);

/** Personal data are deleted after sending. A failed notification keeps them for a retry. */
export const recordOutcomes: EndTogether<"notifications", Ending> = async (ends) => {
  const ids = ends.flatMap(({ end }) => end.ids);
  const [first] = ends;
  if (!first || ids.length === 0) return;
  const { tx } = first;
  const collection = notifications(tx);
  const found = await collection.find({ _id: { $in: ids } }).toArray();
  await forgetGone(tx, ids, found);
  const queued = new Map(
    found.filter(({ status }) => status === "queued").map((doc) => [doc._id, doc]),
  );
  const all = ends.map((one) => ({
    ...one,
    docs: one.end.ids.flatMap((id) => queued.get(id) ?? []),
  }));
  const each = all.flatMap(({ tx, end, docs }) =>
    docs.map((doc) => ({ tx, doc, outcome: outcomeOf(doc, end) })),
  );
  for (const [status, some] of Map.groupBy(each, ({ outcome }) => outcome.status)) {
    const change: object = {
      $set: { status, settledAt: tx.now },
      $unset: { reached: 1, ...(status !== "failed" && { variables: 1 }) },
    };
    collection.later.updateMany({ _id: { $in: some.map(({ doc }) => doc._id) } }, change);
  }
  const failed = each.flatMap(({ doc, outcome }) =>
    outcome.status === "failed" ? failureOf(doc, outcome.reason, tx.now) : [],
  );
  if (failed.length > 0) await failures(tx).insertMany(failed);
  for (const { tx, doc, outcome } of each) {
    if (outcome.status === "sent") publishSent(tx, doc);
    if (outcome.status === "failed") publishFailed(tx, doc, outcome.reason);
  }
  for (const { tx, end, docs } of all)
    if (docs[0]) await disableAddresses(end.dead ?? [], docs[0])(tx);
};

function outcomeOf({ reached = [] }: NotificationDoc, { outcome }: Ending): Outcome {
  const isTold =
    outcome.status === "failed" && outcome.unlessReached && reached.length > 0;
  return isTold ? { status: "sent" } : outcome;
}

/** Disables invalid addresses while others are still being retried. */
export const disableAddresses =
  (
    dead: readonly DeadAddress[],
    cause: Pick<NotificationDoc, "causeEventId">,
  ): Settle<"notifications"> =>
  async (tx) => {
    for (const one of dead) await forgetAddress(tx, one, cause);
  };

/** If the notification was deleted while being sent, its stored copy is deleted too. */
async function forgetGone(
  tx: Tx<"notifications">,
  ids: readonly string[],
  found: readonly NotificationDoc[],
): Promise<void> {
  const there = new Set(found.map(({ _id }) => _id));
  const gone = ids.filter((id) => !there.has(id));
  if (gone.length > 0) await deliveries(tx).deleteMany({ notificationId: { $in: gone } });
}

export interface DeadAddress {
  userId: string;
  channel: OutsideChannel;
  address: string;
  /** For push subscriptions. */
  subscriptionId?: string;
  reason: string;
}

/** Disables an address and informs the person in the app, once per address. */
export async function forgetAddress(
  tx: Tx<"notifications">,
  { userId, channel, address, subscriptionId, reason }: DeadAddress,
  cause: Pick<NotificationDoc, "causeEventId">,
): Promise<void> {
  if (
    !(await takeAway(tx, {
      userId,
      channel,
      address,
      reason,
      ...(subscriptionId && { subscriptionId }),
    }))
  )
    return;
  const doc: NotificationDoc = {
    _id: newId(),
    key: `${channel}:${address}/${userId}/${tx.now.getTime()}/in_app`,
    userId,
    channel: "in_app",
    template: "address_dead",
    variables: {
      channel,
      address: isPersonal(channel) ? address : new URL(address).hostname,
    },
    subject: null,
    namedId: null,
    causeEventId: cause.causeEventId,
    status: "sent",
    readAt: null,
    createdAt: tx.now,
    settledAt: tx.now,
  };
  await notifications(tx).insertOne(doc);
  publishSent(tx, doc);
}

/** @returns false if the address was already removed or replaced */
async function takeAway(tx: Tx<"notifications">, dead: DeadAddress): Promise<boolean> {
  const { userId, channel, address, subscriptionId, reason } = dead;
  if (!isPersonal(channel)) {
    const gone = await pushSubscriptions(tx).deleteOne({ _id: subscriptionId ?? "" });
    return gone.deletedCount > 0;
  }
  const { modifiedCount } = await people(tx).updateOne(
    {
      _id: userId,
      [fieldOf(channel)]: address,
      [`dead.${channel}`]: { $exists: false },
    } as object,
    {
      $set: { [`dead.${channel}`]: { reason, at: tx.now } } as object,
    },
  );
  return modifiedCount > 0;
}

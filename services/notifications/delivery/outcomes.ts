/**
 * Records whether e-mails, text messages and push messages were sent, and disables addresses that turned out to be
 * invalid.
 */
import type { EndTogether, NewJob, Settle, Tx } from "#backbone";
import { newId } from "#backbone/basics";
import {
  type ExternalChannel,
  getAddressField,
  isProfileChannel,
} from "../channels/schemas.ts";
import { publishFailed, publishSent } from "../events.ts";
import type { NotificationDoc } from "../model.ts";
import { deliveries, notifications, people, pushSubscriptions } from "../repository.ts";
import { buildFailureDoc, failures } from "./failures.ts";

export type Outcome =
  | { status: "sent" }
  | { status: "dropped" }
  /**
   * If `unlessReached` is set and one of the recipient's addresses has already received the message, the outcome is
   * stored as `sent` instead of `failed`.
   */
  | { status: "failed"; reason: string; unlessReached?: true };

/**
 * The result of a job that sends notifications: their ids, their common outcome, and the addresses that turned out to
 * be invalid.
 */
export interface DeliveryResult {
  ids: readonly string[];
  outcome: Outcome;
  dead?: readonly InvalidAddress[];
  /** The job that polls the provider for the outcome, if the provider has only queued the message. */
  next?: NewJob;
}

export const recordOutcome =
  (
    ids: readonly string[],
    outcome: Outcome,
    invalidAddresses: readonly InvalidAddress[] = [],
  ): Settle<"notifications"> =>
  (tx) =>
    recordOutcomes([{ tx, end: { ids, outcome, dead: invalidAddresses } }]);

/**
 * Stores the outcomes of several delivery jobs in one transaction, and publishes an event for each sent or failed
 * notification. The template variables of sent and dropped notifications are deleted, because they hold personal data.
 * Failed notifications keep their variables for a retry.
 */
export const recordOutcomes: EndTogether<"notifications", DeliveryResult> = async (
  jobEnds,
) => {
  const ids = jobEnds.flatMap(({ end }) => end.ids);
  const [first] = jobEnds;
  if (!first || ids.length === 0) return;
  const { tx } = first;
  const collection = notifications(tx);
  const existingDocs = await collection.find({ _id: { $in: ids } }).toArray();
  await deleteOrphanedCopies(tx, ids, existingDocs);
  const queuedById = new Map(
    existingDocs.filter(({ status }) => status === "queued").map((doc) => [doc._id, doc]),
  );
  const jobResults = jobEnds.map((jobResult) => ({
    ...jobResult,
    docs: jobResult.end.ids.flatMap((id) => queuedById.get(id) ?? []),
  }));
  const docOutcomes = jobResults.flatMap(({ tx, end, docs }) =>
    docs.map((doc) => ({ tx, doc, outcome: resolveOutcome(doc, end) })),
  );
  for (const [status, group] of Map.groupBy(
    docOutcomes,
    ({ outcome }) => outcome.status,
  )) {
    const update: object = {
      $set: { status, settledAt: tx.now },
      $unset: { reached: 1, ...(status !== "failed" && { variables: 1 }) },
    };
    collection.later.updateMany(
      { _id: { $in: group.map(({ doc }) => doc._id) } },
      update,
    );
  }
  const failureDocs = docOutcomes.flatMap(({ doc, outcome }) =>
    outcome.status === "failed" ? buildFailureDoc(doc, outcome.reason, tx.now) : [],
  );
  if (failureDocs.length > 0) failures(tx).later.insertMany(failureDocs);
  for (const { tx, doc, outcome } of docOutcomes) {
    if (outcome.status === "sent") publishSent(tx, doc);
    if (outcome.status === "failed") publishFailed(tx, doc, outcome.reason);
  }
  for (const { tx, end, docs } of jobResults)
    if (docs[0]) await disableAddresses(end.dead ?? [], docs[0])(tx);
};

function resolveOutcome(
  { reached = [] }: NotificationDoc,
  { outcome }: DeliveryResult,
): Outcome {
  const hasReachedRecipient =
    outcome.status === "failed" && outcome.unlessReached && reached.length > 0;
  return hasReachedRecipient ? { status: "sent" } : outcome;
}

/**
 * Returns a function that, in a transaction, disables the given invalid addresses and notifies their owners in the
 * portal.
 */
export const disableAddresses =
  (
    invalidAddresses: readonly InvalidAddress[],
    cause: Pick<NotificationDoc, "causeEventId">,
  ): Settle<"notifications"> =>
  async (tx) => {
    for (const invalidAddress of invalidAddresses)
      await disableAddressAndNotify(tx, invalidAddress, cause);
  };

/** Deletes the stored message (in `deliveries`) of each notification that was deleted while it was being sent. */
async function deleteOrphanedCopies(
  tx: Tx<"notifications">,
  ids: readonly string[],
  existingDocs: readonly NotificationDoc[],
): Promise<void> {
  const existingIds = new Set(existingDocs.map(({ _id }) => _id));
  const deletedIds = ids.filter((id) => !existingIds.has(id));
  if (deletedIds.length > 0)
    await deliveries(tx).deleteMany({ notificationId: { $in: deletedIds } });
}

export interface InvalidAddress {
  userId: string;
  channel: ExternalChannel;
  address: string;
  /** The id of the push subscription. It is set only for the push channel. */
  subscriptionId?: string;
  reason: string;
}

/**
 * Disables an invalid address, and notifies its owner in the portal. It does nothing if the address is already
 * disabled, so the owner is notified only once.
 */
export async function disableAddressAndNotify(
  tx: Tx<"notifications">,
  { userId, channel, address, subscriptionId, reason }: InvalidAddress,
  cause: Pick<NotificationDoc, "causeEventId">,
): Promise<void> {
  if (
    !(await disableAddress(tx, {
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
      address: isProfileChannel(channel) ? address : new URL(address).hostname,
    },
    subject: null,
    namedId: null,
    causeEventId: cause.causeEventId,
    status: "sent",
    readAt: null,
    createdAt: tx.now,
    settledAt: tx.now,
  };
  notifications(tx).later.insertOne(doc);
  publishSent(tx, doc);
}

/**
 * Deletes a push subscription, or marks an e-mail address or phone number as disabled (in the field `dead`).
 * @returns false if the address was already disabled, removed or replaced
 */
async function disableAddress(
  tx: Tx<"notifications">,
  invalidAddress: InvalidAddress,
): Promise<boolean> {
  const { userId, channel, address, subscriptionId, reason } = invalidAddress;
  if (!isProfileChannel(channel)) {
    const result = await pushSubscriptions(tx).deleteOne({ _id: subscriptionId ?? "" });
    return result.deletedCount > 0;
  }
  const { modifiedCount } = await people(tx).updateOne(
    {
      _id: userId,
      [getAddressField(channel)]: address,
      [`dead.${channel}`]: { $exists: false },
    } as object,
    {
      $set: { [`dead.${channel}`]: { reason, at: tx.now } } as object,
    },
  );
  return modifiedCount > 0;
}

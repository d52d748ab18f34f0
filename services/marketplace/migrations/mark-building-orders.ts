/**
 * Migration that sets `forBuilding` on the quotes and jobs whose customer is a building. Releases up to 1.1.0 stored
 * these as private orders of the person who placed them.
 */
import { type Migration, upgradeDocuments } from "#backbone/support";
import { type HistoryEntryDoc, history, toRequestEntry } from "../history.ts";
import type { JobDoc } from "../jobs/model.ts";
import { PRIVATE_ORDERS } from "../leaving.ts";
import type { QuoteDoc } from "../quotes/model.ts";
import { jobs, quotes } from "../repository.ts";

/**
 * Returns whether the customer of an old order is the building instead of a person. That is so if the order is for a
 * repair ticket, or if its job is paid later by invoice (`onAccount`). It is also so for a manager's direct request to
 * a provider (`listingId` equals `providerId`) that has no job yet.
 */
const isBuildingOrder = (
  quote: Pick<QuoteDoc, "ticketId" | "listingId" | "providerId">,
  job: Pick<JobDoc, "onAccount"> | undefined,
): boolean =>
  quote.ticketId !== null ||
  (job ? job.onAccount === true : quote.listingId === quote.providerId);

export const markBuildingOrders: Migration = async (db, logger) => {
  const markUpdate = { $set: { forBuilding: true as const } };
  async function upgrade(batch: readonly QuoteDoc[]): Promise<void> {
    const batchJobs = await jobs(db)
      .find({ _id: { $in: batch.flatMap(({ jobId }) => jobId ?? []) } })
      .toArray();
    const jobByQuoteId = new Map(batchJobs.map((job) => [job.quoteId, job]));
    const orders = batch.filter((quote) =>
      isBuildingOrder(quote, jobByQuoteId.get(quote._id)),
    );
    if (orders.length === 0) return;
    const entries = orders.flatMap((quote): HistoryEntryDoc[] => {
      const [request, job] = [toRequestEntry(quote), jobByQuoteId.get(quote._id)];
      return job
        ? [request, { ...request, _id: job._id, at: job.createdAt, step: "accepted" }]
        : [request];
    });
    await history(db).bulkWrite(
      entries.map(({ _id, ...entry }) => ({
        updateOne: { filter: { _id }, update: { $setOnInsert: entry }, upsert: true },
      })),
    );
    const orderIds = { $in: orders.map(({ _id }) => _id) };
    // The old data don't say in which role a person placed an order. So every order counts as a caretaker's, except
    // direct requests and orders on account, which only managers can place.
    const caretakerOrderIds = orders.flatMap(({ _id, listingId, providerId }) =>
      listingId === providerId || jobByQuoteId.get(_id)?.onAccount ? [] : _id,
    );
    await jobs(db).updateMany(
      { quoteId: { $in: caretakerOrderIds } },
      { $set: { byCaretaker: true } },
    );
    await quotes(db).updateMany(
      { _id: { $in: caretakerOrderIds } },
      { $set: { byCaretaker: true } },
    );
    // The quotes are marked last. The migration looks for unmarked quotes, so it repeats a batch that was interrupted.
    await jobs(db).updateMany({ quoteId: orderIds }, markUpdate);
    await quotes(db).updateMany({ _id: orderIds }, markUpdate);
  }
  await upgradeDocuments(quotes(db).find(PRIVATE_ORDERS), upgrade, logger);
  // A job that an earlier release has stored can be unmarked although its quote is marked, so such jobs are marked
  // here.
  await jobs(db).updateMany(
    { ...PRIVATE_ORDERS, $or: [{ onAccount: true }, { ticketId: { $ne: null } }] },
    markUpdate,
  );
};

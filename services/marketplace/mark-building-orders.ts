/** Migration: releases up to 1.1.0 kept a building's orders as those of whoever had placed them. */
import { type Migration, upgradeDocuments } from "#backbone/support";
import { history, type StepDoc, toRequestStep } from "./history.ts";
import type { JobDoc } from "./jobs/model.ts";
import { PRIVATE } from "./leaving.ts";
import type { QuoteDoc } from "./quotes/model.ts";
import { jobs, quotes } from "./repository.ts";

/** A request to the firm's tradesperson is the building's, unless the manager has paid it and got the invoice. */
const isBuildingOrder = (
  quote: Pick<QuoteDoc, "ticketId" | "listingId" | "providerId">,
  job: Pick<JobDoc, "onAccount"> | undefined,
): boolean =>
  quote.ticketId !== null ||
  (job ? job.onAccount === true : quote.listingId === quote.providerId);

export const markBuildingOrders: Migration = async (db, logger) => {
  const mark = { $set: { forBuilding: true as const } };
  async function upgrade(batch: readonly QuoteDoc[]): Promise<void> {
    const made = await jobs(db)
      .find({ _id: { $in: batch.flatMap(({ jobId }) => jobId ?? []) } })
      .toArray();
    const byQuote = new Map(made.map((job) => [job.quoteId, job]));
    const orders = batch.filter((quote) =>
      isBuildingOrder(quote, byQuote.get(quote._id)),
    );
    if (orders.length === 0) return;
    const steps = orders.flatMap((quote): StepDoc[] => {
      const [request, job] = [toRequestStep(quote), byQuote.get(quote._id)];
      return job
        ? [request, { ...request, _id: job._id, at: job.createdAt, step: "accepted" }]
        : [request];
    });
    await history(db).bulkWrite(
      steps.map(({ _id, ...step }) => ({
        updateOne: { filter: { _id }, update: { $setOnInsert: step }, upsert: true },
      })),
    );
    const ids = { $in: orders.map(({ _id }) => _id) };
    // Nothing says in which role they were placed, so these count as a caretaker's if they can have been.
    const open = orders.flatMap(({ _id, listingId, providerId }) =>
      listingId === providerId || byQuote.get(_id)?.onAccount ? [] : _id,
    );
    await jobs(db).updateMany(
      { quoteId: { $in: open } },
      { $set: { byCaretaker: true } },
    );
    await quotes(db).updateMany({ _id: { $in: open } }, { $set: { byCaretaker: true } });
    // The quotes come last, so that an interrupted batch is found again.
    await jobs(db).updateMany({ quoteId: ids }, mark);
    await quotes(db).updateMany({ _id: ids }, mark);
  }
  await upgradeDocuments(quotes(db).find(PRIVATE), upgrade, logger);
  // An old node makes an unmarked job of a marked quote.
  await jobs(db).updateMany(
    { ...PRIVATE, $or: [{ onAccount: true }, { ticketId: { $ne: null } }] },
    mark,
  );
};

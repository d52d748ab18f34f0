/** Functions that build the events of quotes and add them to the transaction's outbox. */
import { aggregateOf } from "#shared/fields";
import type { JobDoc } from "../jobs/model.ts";
import { maskContacts } from "../mask.ts";
import type { MarketTx } from "../repository.ts";
import { getLatestOffer, type QuoteDoc } from "./model.ts";

const buildQuoteFields = (quote: QuoteDoc) => ({
  quoteId: quote._id,
  title: quote.title,
  providerId: quote.providerId,
  providerUserId: quote.providerUserId,
  customerId: quote.customerId,
  ...(quote.forBuilding && { forBuilding: true }),
  buildingId: quote.buildingId,
});

export function publishRequested(tx: MarketTx, quote: QuoteDoc): void {
  const { requestId, listingId, ticketId, version } = quote;
  const description = maskContacts(quote.description);
  tx.publish(
    "quote.requested",
    { ...buildQuoteFields(quote), requestId, listingId, ticketId, description, version },
    aggregateOf(quote),
  );
}

export function publishOffered(tx: MarketTx, quote: QuoteDoc): void {
  const offer = getLatestOffer(quote);
  if (!offer) return;
  const { version: offerVersion, amount } = offer;
  const span = { from: offer.from.toISOString(), to: offer.to.toISOString() };
  const offerFields = {
    offerVersion,
    amount,
    currency: quote.currency,
    ...span,
    expiresAt: offer.expiresAt.toISOString(),
  };
  tx.publish(
    "quote.offered",
    { ...buildQuoteFields(quote), ...offerFields, version: quote.version },
    aggregateOf(quote),
  );
}

export function publishCountered(tx: MarketTx, quote: QuoteDoc): void {
  const { offerVersion = 0, amount = null } = quote.counters.at(-1) ?? {};
  const { currency, version } = quote;
  tx.publish(
    "quote.countered",
    { ...buildQuoteFields(quote), offerVersion, amount, currency, version },
    aggregateOf(quote),
  );
}

export function publishAccepted(tx: MarketTx, quote: QuoteDoc, job: JobDoc): void {
  const { offerVersion, amount, currency, from, to, payBefore } = job;
  const span = { from: from.toISOString(), to: to.toISOString() };
  const offerFields = {
    offerVersion,
    amount,
    currency,
    ...span,
    payBefore: (payBefore ?? from).toISOString(),
    ...(job.onAccount && { onAccount: true }),
  };
  tx.publish(
    "quote.accepted",
    {
      ...buildQuoteFields(quote),
      jobId: job._id,
      ...offerFields,
      version: quote.version,
    },
    aggregateOf(quote),
  );
}

export function publishQuoteTransition(
  tx: MarketTx,
  before: QuoteDoc,
  after: QuoteDoc,
  actorId: string,
  reasonById?: string,
): void {
  const { reason, version } = after;
  const statusChange = { from: before.status, to: after.status };
  const maskedReason = reason === null ? null : maskContacts(reason);
  tx.publish(
    "quote.status_changed",
    {
      ...buildQuoteFields(after),
      ...statusChange,
      reason: maskedReason,
      ...(reasonById && { reasonById }),
      actorId,
      version,
    },
    aggregateOf(after),
  );
}

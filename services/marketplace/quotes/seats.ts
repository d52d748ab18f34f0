/**
 * Limits a request to five providers, and prevents asking the same provider twice. Each quote of a request gets its own
 * number from 0 to 4, which is called its seat.
 */

import { NotFoundError } from "#backbone/basics";
import { actsForCustomer } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { type MarketTx, quotes } from "../repository.ts";
import { AskedTwiceError, RequestDecidedError, TooManyRivalsError } from "./errors.ts";
import type { QuoteDoc } from "./model.ts";

const MAX_QUOTES_PER_REQUEST = 5;

/**
 * Checks that a request may go to one more provider, and returns the lowest quote number (`quoteNumber`) that the request
 * doesn't use yet.
 * @throws AskedTwiceError, TooManyRivalsError, RequestDecidedError
 */
export function pickQuoteNumber(
  existingQuotes: readonly Pick<QuoteDoc, "seat" | "providerId" | "status">[],
  providerId: string,
): number {
  if (existingQuotes.some(({ status }) => status === "accepted"))
    throw new RequestDecidedError();
  if (existingQuotes.some((quote) => quote.providerId === providerId))
    throw new AskedTwiceError();
  if (existingQuotes.length >= MAX_QUOTES_PER_REQUEST)
    throw new TooManyRivalsError(MAX_QUOTES_PER_REQUEST);
  const usedNumbers = new Set(existingQuotes.map(({ seat: quoteNumber }) => quoteNumber));
  let quoteNumber = 0;
  while (usedNumbers.has(quoteNumber)) quoteNumber++;
  return quoteNumber;
}

/**
 * Loads the quotes that a customer has already requested for the same work, and returns an unused number from 0 to 4
 * for one more quote.
 * @throws NotFoundError if the request doesn't exist, is somebody else's, or is for another building
 * @throws the errors of `pickQuoteNumber`
 */
export async function findFreeQuoteNumber(
  tx: MarketTx,
  actor: Actor,
  { requestId, buildingId }: Pick<QuoteDoc, "requestId" | "buildingId">,
  providerId: string,
): Promise<number> {
  const existingQuotes = await quotes(tx).find({ requestId }).toArray();
  const isOwnRequest = existingQuotes.every(
    (quote) => actsForCustomer(actor, quote) && quote.buildingId === buildingId,
  );
  if (existingQuotes.length === 0 || !isOwnRequest)
    throw new NotFoundError("The request");
  return pickQuoteNumber(existingQuotes, providerId);
}

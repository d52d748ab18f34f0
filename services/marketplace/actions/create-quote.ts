import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { inTurn } from "../contest.ts";
import { currencyOf } from "../listings/currency.ts";
import { canSee } from "../listings/model.ts";
import { findPlace } from "../places.ts";
import { setQuoteTimer } from "../quotes/change.ts";
import { OwnListingError } from "../quotes/errors.ts";
import { publishRequested } from "../quotes/facts.ts";
import { newQuote, type QuoteDoc, viewQuote } from "../quotes/model.ts";
import { buildingOfTicket, checkHome, placeFor } from "../quotes/place.ts";
import { takeSeat } from "../quotes/seats.ts";
import { findVisible, LISTING, PROVIDER, QUOTES } from "../repository.ts";

export const createQuote = implement(
  "marketplace.createQuote",
  async ({ params, actor, store, call }) => {
    const { listingId, description, ticketId = null } = params;
    const listing = await findVisible(store.db, LISTING, listingId, (doc) =>
      canSee(doc, actor),
    );
    if (listing.userId === actor.userId) throw new OwnListingError();
    const provider = await findVisible(
      store.db,
      PROVIDER,
      listing.providerId,
      () => true,
    );
    const ofTicket =
      ticketId === null
        ? params.buildingId
        : await buildingOfTicket(call, actor, ticketId);
    const place = placeFor(listing, provider, actor, ofTicket);
    await checkHome(call, actor, place);
    const { commissionRate } = await findPlace(store.db, place.buildingId);
    const currency = await currencyOf(call, place.buildingId);
    const id = newId();
    const requestId = params.requestId ?? id;
    const asked = {
      requestId,
      customerId: actor.userId,
      ...place,
      ticketId,
      description,
      currency,
      commissionRate,
    };
    return inTurn(store, requestId, async (tx) => {
      const seat = requestId === id ? 0 : await takeSeat(tx, asked, listing.providerId);
      const quote = newQuote(id, listing, { ...asked, seat }, tx.now);
      await tx.collection<QuoteDoc>(QUOTES).insertOne(quote);
      await setQuoteTimer(tx, quote);
      publishRequested(tx, quote);
      return viewQuote(quote, actor);
    });
  },
);

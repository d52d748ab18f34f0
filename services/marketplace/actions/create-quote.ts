import { NotFoundError, newId } from "#backbone/basics";
import { isManagerOf, type Role } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { inTurn } from "../contest.ts";
import { recordRequest } from "../history.ts";
import { OnAccountError } from "../jobs/errors.ts";
import { loadCurrency } from "../listings/currency.ts";
import { canSee, type ListingDoc } from "../listings/model.ts";
import { standInListing } from "../listings/stand-in.ts";
import { HIDDEN, maskContacts } from "../mask.ts";
import { findPlace } from "../places.ts";
import { enrolProvider } from "../providers/enrol.ts";
import { OwnProviderError, ProviderNotAdmittedError } from "../providers/errors.ts";
import { setQuoteTimer } from "../quotes/change.ts";
import { OwnListingError } from "../quotes/errors.ts";
import { publishRequested } from "../quotes/events.ts";
import { newQuote, viewQuote } from "../quotes/model.ts";
import { buildingOfTicket, checkHome, type Place, placeFor } from "../quotes/place.ts";
import { takeSeat } from "../quotes/seats.ts";
import { findVisible, LISTING, type MarketTx, PROVIDER, quotes } from "../repository.ts";

export const createQuote = implement("marketplace.createQuote", async (context) => {
  const { params, actor, store, call } = context;
  const { listingId, ticketId = null } = params;
  const listing = await findVisible(store.db, LISTING, listingId, (doc) =>
    canSee(doc, actor),
  );
  if (listing.userId === actor.userId) throw new OwnListingError();
  const provider = await findVisible(store.db, PROVIDER, listing.providerId, () => true);
  const ofTicket =
    ticketId === null ? params.buildingId : await buildingOfTicket(call, actor, ticketId);
  const place = placeFor(listing, provider, actor, ofTicket);
  await checkHome(call, actor, place);
  if (params.forBuilding && ticketId === null && !isManagerOf(actor, place.buildingId))
    throw new OnAccountError();
  const forBuilding = params.forBuilding || ticketId !== null;
  return request(
    context,
    { ...place, ...(forBuilding && { forBuilding }) },
    async () => listing,
    listing.currency,
  );
});

export const createDirectQuote = implement(
  "marketplace.createDirectQuote",
  async (context) => {
    const { params, actor, call } = context;
    const { id: buildingId, userId, title, ticketId } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    if (userId === actor.userId) throw new OwnProviderError();
    if (ticketId && (await buildingOfTicket(call, actor, ticketId)) !== buildingId)
      throw new NotFoundError("The ticket");
    const holds = async (role: Role): Promise<boolean> =>
      (await call("iam.hasRole", { userId, buildingId, roles: [role] })).allowed;
    // An administrator passes for every role.
    if (!(await holds("provider")) || (await holds("admin")))
      throw new ProviderNotAdmittedError();
    const { displayName: name } = await call("iam.userExists", { userId });
    return request(
      context,
      { buildingId, unitId: null, forBuilding: true },
      async (tx, currency) => {
        const provider = await enrolProvider(tx, { userId, name, buildingId }, actor);
        return {
          ...standInListing(provider, currency),
          title: maskContacts(title).replaceAll(HIDDEN, "…"),
        };
      },
    );
  },
);

async function request(
  {
    params,
    actor,
    store,
    call,
  }:
    | ActionContext<"marketplace.createQuote">
    | ActionContext<"marketplace.createDirectQuote">,
  place: Place & { forBuilding?: true },
  loadListing: (tx: MarketTx, currency: string) => Promise<ListingDoc>,
  listedCurrency?: string,
): Promise<ReturnType<typeof viewQuote>> {
  const { commissionRate } = await findPlace(store.db, place.buildingId);
  const currency = await loadCurrency(store.db, call, place.buildingId, listedCurrency);
  const id = newId();
  const { requestId = id, ticketId = null, description } = params;
  const asked = {
    requestId,
    customerId: actor.userId,
    ...place,
    ticketId,
    ...(ticketId !== null &&
      !isManagerOf(actor, place.buildingId) && { byCaretaker: true as const }),
    description,
    currency,
    commissionRate,
  };
  return inTurn(store, requestId, async (tx) => {
    const listing = await loadListing(tx, currency);
    const seat =
      requestId === id ? 0 : await takeSeat(tx, actor, asked, listing.providerId);
    const quote = newQuote(id, listing, { ...asked, seat }, tx.now);
    await quotes(tx).insertOne(quote);
    if (quote.forBuilding) await recordRequest(tx, quote);
    await setQuoteTimer(tx, quote);
    publishRequested(tx, quote);
    return viewQuote(quote, actor);
  });
}

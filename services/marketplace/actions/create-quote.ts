import { NotFoundError, newId } from "#backbone/basics";
import { isManagerOf, type Role } from "#shared/actor";
import { type ActionContext, implement } from "#shared/domain/implement";
import { recordRequest } from "../history.ts";
import { OnAccountError } from "../jobs/errors.ts";
import { loadCurrency } from "../listings/currency.ts";
import { canSee, type ListingDoc } from "../listings/model.ts";
import { buildPlaceholderListing } from "../listings/placeholder.ts";
import { CONTACT_PLACEHOLDER, maskContacts } from "../mask.ts";
import { enrolProvider } from "../providers/enrol.ts";
import { OwnProviderError, ProviderNotAdmittedError } from "../providers/errors.ts";
import { setQuoteTimer } from "../quotes/change.ts";
import { OwnListingError } from "../quotes/errors.ts";
import { publishRequested } from "../quotes/events.ts";
import {
  checkStillResident,
  loadTicketBuildingId,
  resolveLocation,
  type WorkLocation,
} from "../quotes/location.ts";
import { newQuote, viewQuote } from "../quotes/model.ts";
import { findFreeQuoteNumber } from "../quotes/seats.ts";
import { findVisible, LISTING, type MarketTx, PROVIDER, quotes } from "../repository.ts";
import { inSerialTransaction } from "../serial-transaction.ts";
import { loadSettings } from "../settings.ts";

export const createQuote = implement("marketplace.createQuote", async (context) => {
  const { params, actor, store, call } = context;
  const { listingId, ticketId = null } = params;
  const listing = await findVisible(store.db, LISTING, listingId, (doc) =>
    canSee(doc, actor),
  );
  if (listing.userId === actor.userId) throw new OwnListingError();
  const provider = await findVisible(store.db, PROVIDER, listing.providerId, () => true);
  const requestedBuildingId =
    ticketId === null
      ? params.buildingId
      : await loadTicketBuildingId(call, actor, ticketId);
  const location = resolveLocation(listing, provider, actor, requestedBuildingId);
  await checkStillResident(call, actor, location);
  if (params.forBuilding && ticketId === null && !isManagerOf(actor, location.buildingId))
    throw new OnAccountError();
  const forBuilding = params.forBuilding || ticketId !== null;
  return storeQuoteRequest(
    context,
    { ...location, ...(forBuilding && { forBuilding }) },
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
    if (ticketId && (await loadTicketBuildingId(call, actor, ticketId)) !== buildingId)
      throw new NotFoundError("The ticket");
    const userHasRole = async (role: Role): Promise<boolean> =>
      (await call("iam.hasRole", { userId, buildingId, roles: [role] })).allowed;
    // `iam.hasRole` returns true for an administrator whatever role is asked for, so administrators are excluded
    // separately.
    if (!(await userHasRole("provider")) || (await userHasRole("admin")))
      throw new ProviderNotAdmittedError();
    const { displayName: name } = await call("iam.userExists", { userId });
    return storeQuoteRequest(
      context,
      { buildingId, unitId: null, forBuilding: true },
      async (tx, currency) => {
        const provider = await enrolProvider(tx, { userId, name, buildingId }, actor);
        return {
          ...buildPlaceholderListing(provider, currency),
          title: maskContacts(title).replaceAll(CONTACT_PLACEHOLDER, "…"),
        };
      },
    );
  },
);

async function storeQuoteRequest(
  {
    params,
    actor,
    store,
    call,
  }:
    | ActionContext<"marketplace.createQuote">
    | ActionContext<"marketplace.createDirectQuote">,
  location: WorkLocation & { forBuilding?: true },
  loadListing: (tx: MarketTx, currency: string) => Promise<ListingDoc>,
  listedCurrency?: string,
): Promise<ReturnType<typeof viewQuote>> {
  const { commissionRate } = await loadSettings(store.db, location.buildingId);
  const currency = await loadCurrency(
    store.db,
    call,
    location.buildingId,
    listedCurrency,
  );
  const id = newId();
  const { requestId = id, ticketId = null, description } = params;
  const quoteParams = {
    requestId,
    customerId: actor.userId,
    ...location,
    ticketId,
    ...(ticketId !== null &&
      !isManagerOf(actor, location.buildingId) && { byCaretaker: true as const }),
    description,
    currency,
    commissionRate,
  };
  return inSerialTransaction(store, requestId, async (tx) => {
    const listing = await loadListing(tx, currency);
    const quoteNumber =
      requestId === id
        ? 0
        : await findFreeQuoteNumber(tx, actor, quoteParams, listing.providerId);
    const quote = newQuote(id, listing, { ...quoteParams, seat: quoteNumber }, tx.now);
    quotes(tx).later.insertOne(quote);
    if (quote.forBuilding) await recordRequest(tx, quote);
    await setQuoteTimer(tx, quote);
    publishRequested(tx, quote);
    return viewQuote(quote, actor);
  });
}

/** Determines the currency of listings and quotes. Each building has one currency, which the billing service stores. */
import type { CallingOptions } from "moleculer";
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { isInfrastructureFailure } from "#backbone/support";
import { isNotInstalled } from "#shared/installation/optional-services";
import { DEFAULT_CURRENCY } from "#shared/money";
import { LISTINGS, QUOTES } from "../repository.ts";
import { BuildingCurrencyError } from "./errors.ts";

/**
 * The timeout for asking the billing service. It is short, so that the request still has time for the fallback if
 * billing hangs.
 */
const BILLING_TIMEOUT_MS = 2_000;

/**
 * Returns a building's currency, which is normally loaded from the billing service.
 * @param listingCurrency the currency of the requested listing, which is used if the installation has no billing
 * service
 */
export async function loadCurrency(
  db: Db,
  call: Call,
  buildingId: string,
  listingCurrency?: string,
): Promise<string> {
  const [currency = listingCurrency] = await loadCurrencies(db, call, [buildingId]);
  return currency ?? (await findLatestCurrency(db, buildingId)) ?? DEFAULT_CURRENCY;
}

/**
 * Returns the currency for a listing, and checks that all the listing's buildings use this currency.
 * @param requestedCurrency the currency that the provider has chosen. The default is the first building's currency.
 * @throws BuildingCurrencyError if a building uses another currency
 */
export async function resolveListingCurrency(
  db: Db,
  call: Call,
  buildingIds: readonly string[],
  requestedCurrency?: string,
): Promise<string> {
  const currencies = await loadCurrencies(db, call, [...buildingIds]);
  const currency = requestedCurrency ?? currencies[0] ?? DEFAULT_CURRENCY;
  const mismatch = currencies.find((buildingCurrency) => buildingCurrency !== currency);
  if (mismatch) throw new BuildingCurrencyError(mismatch);
  return currency;
}

/**
 * Loads the currency of each building from the billing service. While billing is down, the currency of the building's
 * latest listing or quote is used instead. Returns an empty list if the installation has no billing service.
 * @throws UnavailableError if billing is down and a building has no listing or quote, because a guess could be wrong
 */
async function loadCurrencies(
  db: Db,
  call: Call,
  buildingIds: string[],
): Promise<string[]> {
  const askBilling = async (options: CallingOptions): Promise<string[]> => {
    const { currencies } = await call("billing.currenciesOf", { buildingIds }, options);
    return currencies.map(({ currency }) => currency);
  };
  try {
    return await askBilling({ timeout: BILLING_TIMEOUT_MS });
  } catch (error) {
    if (isNotInstalled(error)) return [];
    if (!isInfrastructureFailure(error)) throw error;
    const lastUsedCurrencies = await Promise.all(
      buildingIds.map((id) => findLatestCurrency(db, id)),
    );
    return lastUsedCurrencies.every((currency) => currency !== undefined)
      ? lastUsedCurrencies
      : askBilling({});
  }
}

async function findLatestCurrency(
  db: Db,
  buildingId: string,
): Promise<string | undefined> {
  const findLatest = (collectionName: string, filter: object) =>
    db
      .collection<{ _id: string; currency: string }>(collectionName)
      .findOne(filter, { sort: { _id: -1 }, projection: { currency: 1 } });
  const [listing, quote] = await Promise.all([
    findLatest(LISTINGS, { openIn: buildingId }),
    // Finds the building's latest quote. The filter is split into two `$or` branches, so that each branch can use an
    // existing index that is sorted by `_id`.
    findLatest(QUOTES, {
      $or: [
        { buildingId, ticketId: null },
        { buildingId, forBuilding: true },
      ],
    }),
  ]);
  // Ids begin with their creation time, so the greater id belongs to the newer document.
  return (quote && quote._id > (listing?._id ?? "") ? quote : listing)?.currency;
}

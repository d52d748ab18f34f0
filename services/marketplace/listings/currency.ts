/** Each building has a single currency, which billing knows. Listings and quotes have it from there. */
import type { CallingOptions } from "moleculer";
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { isInfrastructureFailure } from "#backbone/support";
import { isNotInstalled } from "#shared/installation/optional-services";
import { DEFAULT_CURRENCY } from "#shared/money";
import { LISTINGS, QUOTES } from "../repository.ts";
import { BuildingCurrencyError } from "./errors.ts";

/** A billing that hangs must not use up the request's time. */
const PATIENCE_MS = 2_000;

/** @param listed that of the listing, which counts in an installation without billing */
export async function loadCurrency(
  db: Db,
  call: Call,
  buildingId: string,
  listed?: string,
): Promise<string> {
  const [currency = listed] = await loadCurrencies(db, call, [buildingId]);
  return currency ?? (await findLatestCurrency(db, buildingId)) ?? DEFAULT_CURRENCY;
}

/**
 * A price must be in the currency of the buildings where the service is available.
 * @param asked default: the currency of the first building @throws BuildingCurrencyError
 */
export async function commonCurrency(
  db: Db,
  call: Call,
  buildingIds: readonly string[],
  asked?: string,
): Promise<string> {
  const currencies = await loadCurrencies(db, call, [...buildingIds]);
  const currency = asked ?? currencies[0] ?? DEFAULT_CURRENCY;
  const other = currencies.find((one) => one !== currency);
  if (other) throw new BuildingCurrencyError(other);
  return currency;
}

/**
 * While billing is down, they are those of each building's latest listing or quote. Without billing, there are none.
 * @throws UnavailableError if billing is down and a building has neither, because a guess could be wrong
 */
async function loadCurrencies(
  db: Db,
  call: Call,
  buildingIds: string[],
): Promise<string[]> {
  const ask = async (options: CallingOptions): Promise<string[]> => {
    const { currencies } = await call("billing.currenciesOf", { buildingIds }, options);
    return currencies.map(({ currency }) => currency);
  };
  try {
    return await ask({ timeout: PATIENCE_MS });
  } catch (error) {
    if (isNotInstalled(error)) return [];
    if (!isInfrastructureFailure(error)) throw error;
    const used = await Promise.all(buildingIds.map((id) => findLatestCurrency(db, id)));
    return used.every((one) => one !== undefined) ? used : ask({});
  }
}

async function findLatestCurrency(
  db: Db,
  buildingId: string,
): Promise<string | undefined> {
  const findLatest = (name: string, filter: object) =>
    db
      .collection<{ _id: string; currency: string }>(name)
      .findOne(filter, { sort: { _id: -1 }, projection: { currency: 1 } });
  const [listing, quote] = await Promise.all([
    findLatest(LISTINGS, { openIn: buildingId }),
    // Each of the two kinds has an index in this order.
    findLatest(QUOTES, {
      $or: [
        { buildingId, ticketId: null },
        { buildingId, forBuilding: true },
      ],
    }),
  ]);
  // Ids begin with their time.
  return (quote && quote._id > (listing?._id ?? "") ? quote : listing)?.currency;
}

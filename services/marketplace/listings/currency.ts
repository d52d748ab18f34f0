/** Each building has a single currency, which billing knows. Listings and quotes have it from there. */
import type { CallingOptions } from "moleculer";
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { isInfrastructureFailure } from "#backbone/support";
import { isNotInstalled } from "#shared/installation/optional-services";
import { LISTINGS, QUOTES } from "../repository.ts";
import { BuildingCurrencyError } from "./errors.ts";

/** Billing's default too. */
const USUAL = "EUR";
/** A billing that hangs must not use up the request's time. */
const PATIENCE_MS = 2_000;

/**
 * While billing is down, it is the currency of the building's latest listing or quote.
 * @param listed that of the listing, which counts in an installation without billing
 * @throws UnavailableError if billing is down and the building has neither, because a guess could be wrong
 */
export async function loadCurrency(
  db: Db,
  call: Call,
  buildingId: string,
  listed?: string,
): Promise<string> {
  const ask = async (options: CallingOptions): Promise<string> => {
    const { currencies } = await call(
      "billing.currenciesOf",
      { buildingIds: [buildingId] },
      options,
    );
    return currencies[0]?.currency ?? "";
  };
  try {
    return await ask({ timeout: PATIENCE_MS });
  } catch (error) {
    if (isNotInstalled(error))
      return listed ?? (await findLatestCurrency(db, buildingId)) ?? USUAL;
    if (!isInfrastructureFailure(error)) throw error;
    return (await findLatestCurrency(db, buildingId)) ?? ask({});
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
    findLatest(QUOTES, { buildingId }),
  ]);
  // Ids begin with their time.
  return (quote && quote._id > (listing?._id ?? "") ? quote : listing)?.currency;
}

/**
 * A price must be in the currency of the buildings where the service is available.
 * @param asked default: the currency of the first building @throws BuildingCurrencyError
 */
export async function commonCurrency(
  call: Call,
  buildingIds: readonly string[],
  asked?: string,
): Promise<string> {
  const { currencies } = await call("billing.currenciesOf", {
    buildingIds: [...buildingIds],
  }).catch((error: unknown) =>
    isNotInstalled(error) ? { currencies: [] } : Promise.reject(error),
  );
  const currency = asked ?? currencies[0]?.currency ?? USUAL;
  const other = currencies.find((one) => one.currency !== currency);
  if (other) throw new BuildingCurrencyError(other.currency);
  return currency;
}

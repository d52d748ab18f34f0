/** Each building has a single currency, which billing knows. */
import type { Call } from "#backbone";
import { BuildingCurrencyError } from "./errors.ts";

export async function currencyOf(call: Call, buildingId: string): Promise<string> {
  const { currencies } = await call("billing.currenciesOf", {
    buildingIds: [buildingId],
  });
  return currencies[0]?.currency ?? "";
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
  });
  const currency = asked ?? currencies[0]?.currency ?? "EUR";
  const other = currencies.find((one) => one.currency !== currency);
  if (other) throw new BuildingCurrencyError(other.currency);
  return currency;
}

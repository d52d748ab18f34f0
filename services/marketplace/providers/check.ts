import type { QuoteDoc } from "../quotes/model.ts";
import { type MarketTx, providers } from "../repository.ts";
import { ProviderNotAdmittedError } from "./errors.ts";
import { checkVerified, listWorkingBuildings } from "./model.ts";

/**
 * Checks that the quote's provider may currently take new work in the quote's building.
 * @throws ProviderSuspendedError, ProviderNotVerifiedError, ProviderNotAdmittedError
 */
export async function checkProviderMayWork(
  tx: MarketTx,
  { providerId, buildingId }: QuoteDoc,
): Promise<void> {
  const provider = await providers(tx).findOne({ _id: providerId });
  if (!provider) return;
  checkVerified(provider);
  if (!listWorkingBuildings(provider).includes(buildingId))
    throw new ProviderNotAdmittedError();
}

import type { QuoteDoc } from "../quotes/model.ts";
import { type MarketTx, providers } from "../repository.ts";
import { ProviderNotAdmittedError } from "./errors.ts";
import { checkWorking, worksIn } from "./model.ts";

/**
 * New work requires a provider who may work in the building. @throws ProviderSuspendedError, ProviderNotVerifiedError,
 * ProviderNotAdmittedError
 */
export async function checkProvider(
  tx: MarketTx,
  { providerId, buildingId }: QuoteDoc,
): Promise<void> {
  const provider = await providers(tx).findOne({ _id: providerId });
  if (!provider) return;
  checkWorking(provider);
  if (!worksIn(provider).includes(buildingId)) throw new ProviderNotAdmittedError();
}

/**
 * Admits a tradesperson whom the managers have invited. Such a tradesperson doesn't apply as a provider, so a manager's
 * first request for a quote creates their profile and admits them to the building.
 */
import { newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { type MarketTx, providers } from "../repository.ts";
import { ProviderNotAdmittedError, ProviderSuspendedError } from "./errors.ts";
import { publishCreated, saveProvider } from "./events.ts";
import {
  admit,
  changeProfile,
  listWorkingBuildings,
  newProvider,
  withStatus,
} from "./model.ts";
import { findObjection } from "./objections.ts";
import type { ProviderDoc } from "./provider.ts";

interface Tradesperson {
  userId: string;
  name: string;
  buildingId: string;
}

/**
 * Creates or updates a tradesperson's provider profile, so that they may work in the building. A suspension, or this
 * building's rejection, is not lifted.
 * @throws ProviderSuspendedError if the provider's overall status is `suspended`
 * @throws ProviderNotAdmittedError if this building has suspended or rejected the provider
 */
export async function enrolProvider(
  tx: MarketTx,
  person: Tradesperson,
  manager: Actor,
): Promise<ProviderDoc> {
  const { userId, buildingId } = person;
  let provider =
    (await providers(tx).findOne({ userId })) ?? (await createProfile(tx, person));
  if (listWorkingBuildings(provider).includes(buildingId)) return provider;
  if (provider.status === "suspended") throw new ProviderSuspendedError();
  if (findObjection(provider, buildingId)) throw new ProviderNotAdmittedError();
  async function saveChange(after: ProviderDoc): Promise<void> {
    await saveProvider(tx, provider, after, manager.userId);
    provider = after;
  }
  if (!provider.buildingIds.includes(buildingId))
    await saveChange(
      changeProfile(
        provider,
        { buildingIds: [...provider.buildingIds, buildingId] },
        tx.now,
      ),
    );
  if (provider.status === "draft" || provider.status === "rejected")
    await saveChange(withStatus(provider, "pending_review", null, tx.now));
  if (provider.status === "pending_review")
    await saveChange(withStatus(provider, "verified", null, tx.now));
  await saveChange(admit(provider, buildingId, manager, tx.now));
  return provider;
}

async function createProfile(
  tx: MarketTx,
  { userId, name, buildingId }: Tradesperson,
): Promise<ProviderDoc> {
  const provider: ProviderDoc = {
    ...newProvider(
      newId(),
      userId,
      { name, categories: ["other"], buildingIds: [buildingId] },
      tx.now,
    ),
    status: "verified",
  };
  await providers(tx).insertOne(provider);
  publishCreated(tx, provider, userId);
  return provider;
}

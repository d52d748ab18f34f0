/** A firm's own tradesperson does not apply: the manager's first request admits them. */
import { newId } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { type MarketTx, providers } from "../repository.ts";
import { ProviderNotAdmittedError, ProviderSuspendedError } from "./errors.ts";
import { publishCreated, saveProvider } from "./events.ts";
import { admit, changeProfile, newProvider, step, worksIn } from "./model.ts";
import { objectionIn } from "./objections.ts";
import type { ProviderDoc } from "./provider.ts";

interface Tradesperson {
  userId: string;
  name: string;
  buildingId: string;
}

/** Lifts no suspension or rejection. @throws ProviderSuspendedError, ProviderNotAdmittedError */
export async function enrolProvider(
  tx: MarketTx,
  person: Tradesperson,
  manager: Actor,
): Promise<ProviderDoc> {
  const { userId, buildingId } = person;
  let provider =
    (await providers(tx).findOne({ userId })) ?? (await createProfile(tx, person));
  if (worksIn(provider).includes(buildingId)) return provider;
  if (provider.status === "suspended") throw new ProviderSuspendedError();
  if (objectionIn(provider, buildingId)) throw new ProviderNotAdmittedError();
  async function advance(after: ProviderDoc): Promise<void> {
    await saveProvider(tx, provider, after, manager.userId);
    provider = after;
  }
  if (!provider.buildingIds.includes(buildingId))
    await advance(
      changeProfile(
        provider,
        { buildingIds: [...provider.buildingIds, buildingId] },
        tx.now,
      ),
    );
  if (provider.status === "draft" || provider.status === "rejected")
    await advance(step(provider, "pending_review", null, tx.now));
  if (provider.status === "pending_review")
    await advance(step(provider, "verified", null, tx.now));
  await advance(admit(provider, buildingId, manager, tx.now));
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

/** Changes a provider: reads, decides, writes and publishes. */
import type { Db } from "mongodb";
import type { Store } from "#backbone";
import type { Actor } from "#shared/actor";
import { type MarketTx, PROVIDER, providers, readForChange } from "../repository.ts";
import { NoProviderError } from "./errors.ts";
import { saveProvider } from "./events.ts";
import { canSee, viewProvider } from "./model.ts";
import type { ProviderDoc } from "./provider.ts";

export interface Caller {
  params: { id: string };
  actor: Actor;
  store: Store<"marketplace">;
  ifMatch: number | undefined;
}

/**
 * @param allowed for others the provider does not exist @throws NotFoundError, VersionMismatchError, and the errors of
 * `decide`
 */
export const changeProvider = (
  { params: { id }, actor, store, ifMatch }: Caller,
  decide: (provider: ProviderDoc, now: Date) => ProviderDoc,
  allowed: (provider: ProviderDoc, actor: Actor) => boolean = canSee,
) =>
  store.inTransaction(async (tx) => {
    const before = await readForChange(tx, PROVIDER, { id, actor, ifMatch }, allowed);
    const after = decide(before, tx.now);
    await saveProvider(tx, before, after, actor.userId);
    return viewProvider(after, actor);
  });

/** Returns the caller's provider profile outside of a transaction. @throws NoProviderError */
export async function findOwn(db: Db, { userId }: Actor): Promise<ProviderDoc> {
  const provider = await providers(db).findOne({ userId });
  if (!provider) throw new NoProviderError();
  return provider;
}

/** Returns the caller's provider profile. @throws NoProviderError */
export async function ownProvider(tx: MarketTx, { userId }: Actor): Promise<ProviderDoc> {
  const provider = await providers(tx).findOne({ userId });
  if (!provider) throw new NoProviderError();
  return provider;
}

/** Helpers for the actions that load or change a provider's profile. */
import type { Db } from "mongodb";
import type { Store } from "#backbone";
import type { Actor } from "#shared/actor";
import { loadForChange, type MarketTx, PROVIDER, providers } from "../repository.ts";
import { NoProviderError } from "./errors.ts";
import { saveProvider } from "./events.ts";
import { canSee, viewProvider } from "./model.ts";
import type { ProviderDoc } from "./provider.ts";

export interface ChangeContext {
  params: { id: string };
  actor: Actor;
  store: Store<"marketplace">;
  ifMatch: number | undefined;
}

/**
 * Loads a provider in a transaction, applies `decide`, saves the result with its events, and returns the response.
 * @param isAllowed says whether the caller has access to the provider
 * @throws NotFoundError if the provider doesn't exist, or `isAllowed` returns false
 * @throws VersionMismatchError, and the errors of `decide`
 */
export const changeProvider = (
  { params: { id }, actor, store, ifMatch }: ChangeContext,
  decide: (provider: ProviderDoc, now: Date) => ProviderDoc,
  isAllowed: (provider: ProviderDoc, actor: Actor) => boolean = canSee,
) =>
  store.inTransaction(async (tx) => {
    const before = await loadForChange(tx, PROVIDER, { id, actor, ifMatch }, isAllowed);
    const after = decide(before, tx.now);
    await saveProvider(tx, before, after, actor.userId);
    return viewProvider(after, actor);
  });

/**
 * Loads the caller's own provider profile, outside a transaction.
 * @throws NoProviderError if the caller has no profile
 */
export async function loadOwnProvider(db: Db, { userId }: Actor): Promise<ProviderDoc> {
  const provider = await providers(db).findOne({ userId });
  if (!provider) throw new NoProviderError();
  return provider;
}

/**
 * Loads the caller's own provider profile within a transaction.
 * @throws NoProviderError if the caller has no profile
 */
export async function loadOwnProviderInTx(
  tx: MarketTx,
  { userId }: Actor,
): Promise<ProviderDoc> {
  const provider = await providers(tx).findOne({ userId });
  if (!provider) throw new NoProviderError();
  return provider;
}

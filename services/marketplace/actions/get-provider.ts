import { implement } from "#shared/domain/implement";
import { canSee, viewProvider } from "../providers/model.ts";
import { findVisible, PROVIDER } from "../repository.ts";

export const getProvider = implement(
  "marketplace.getProvider",
  async ({ params, actor, store }) =>
    viewProvider(
      await findVisible(store.db, PROVIDER, params.id, (provider) =>
        canSee(provider, actor),
      ),
      actor,
    ),
);

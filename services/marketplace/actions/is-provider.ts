import { implement } from "#shared/domain/implement";
import type { ProviderDoc } from "../providers/provider.ts";
import { PROVIDERS } from "../repository.ts";

export const isProvider = implement(
  "marketplace.isProvider",
  async ({ params: { userId }, store }) => ({
    isVerified:
      (await store.db
        .collection<ProviderDoc>(PROVIDERS)
        .countDocuments({ userId, status: "verified" })) > 0,
  }),
);

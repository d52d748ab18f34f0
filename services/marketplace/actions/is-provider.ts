import { implement } from "#shared/domain/implement";
import { providers } from "../repository.ts";

export const isProvider = implement(
  "marketplace.isProvider",
  async ({ params: { userId }, store }) => ({
    isVerified:
      (await providers(store.db).countDocuments({ userId, status: "verified" })) > 0,
  }),
);

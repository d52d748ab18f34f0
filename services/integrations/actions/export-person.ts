import { implement } from "#shared/domain/implement";
import { viewEndpoint, viewKey } from "../model.ts";
import { endpoints, keys } from "../repository.ts";

export const exportPerson = implement(
  "integrations.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const ownerFilter = { ownerId: userId };
    const [apiKeys, ownEndpoints] = await Promise.all([
      keys(db).find(ownerFilter).toArray(),
      endpoints(db).find(ownerFilter).toArray(),
    ]);
    return {
      apiKeys: apiKeys.map(viewKey),
      webhookEndpoints: ownEndpoints.map(viewEndpoint),
    };
  },
);

import { implement } from "#shared/domain/implement";
import { viewEndpoint, viewKey } from "../model.ts";
import { endpoints, keys } from "../repository.ts";

export const exportPerson = implement(
  "integrations.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const own = { ownerId: userId };
    const [apiKeys, made] = await Promise.all([
      keys(db).find(own).toArray(),
      endpoints(db).find(own).toArray(),
    ]);
    return { apiKeys: apiKeys.map(viewKey), webhookEndpoints: made.map(viewEndpoint) };
  },
);

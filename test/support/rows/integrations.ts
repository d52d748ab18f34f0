/** Rows of the authorization matrix: API keys and webhooks. */

import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import { idOf, MANAGER, type Row, SELF } from "./row.ts";

const KEY = { name: "Lift monitor", scopes: ["tickets:read"] };
const apiKey = async ({ as, buildingId }: MatrixFixture) =>
  (await as("managerA").post("/api-keys", { ...KEY, buildingIds: [buildingId] })).body;
const HOOK = { url: "https://example.com/hooks", eventTypes: ["ticket.created"] };
const hook = async ({ as, buildingId }: MatrixFixture) =>
  (
    await as("managerA").post("/webhook-endpoints", {
      ...HOOK,
      buildingIds: [buildingId],
    })
  ).body;

export const integrationRows: Record<string, Row> = {
  "integrations.createKey": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ ...KEY, buildingIds: [buildingId] }),
  },
  "integrations.listKeys": { gets: SELF },
  "integrations.revokeKey": {
    gets: { ok: ["managerA"], others: 404 },
    asks: idOf(apiKey),
  },
  "integrations.createEndpoint": {
    gets: MANAGER,
    asks: ({ buildingId }) => ({ ...HOOK, buildingIds: [buildingId] }),
  },
  "integrations.listEndpoints": {
    gets: { ok: ["managerA", "managerB", "admin"], others: 403 },
  },
  "integrations.getEndpoint": { gets: MANAGER, asks: idOf(hook) },
  "integrations.updateEndpoint": {
    gets: MANAGER,
    asks: idOf(hook, () => ({ status: "disabled" })),
  },
  "integrations.rotateSecret": { gets: MANAGER, asks: idOf(hook) },
  "integrations.deleteEndpoint": { gets: MANAGER, asks: idOf(hook) },
  "integrations.listDeliveries": { gets: MANAGER, asks: idOf(hook) },
  "integrations.resend": {
    gets: { 404: ["managerA", "managerB", "admin"], others: 403 },
    asks: idOf(hook, () => ({ deliveryId: newId() })),
  },
};

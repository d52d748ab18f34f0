/** Deletes the keys and endpoints of a deleted account, and erases the person's data in deliveries. */

import type { Tx } from "#backbone";
import { blanked, type Registry } from "#backbone/contracts";
import type { ApiKeyDoc, DeliveryDoc, EndpointDoc } from "./model.ts";
import { DELIVERIES, disableAll, ENDPOINTS, KEYS } from "./repository.ts";

export async function forgetPerson(
  tx: Tx<"integrations">,
  userId: string,
  registry: Registry,
): Promise<void> {
  await tx.collection<ApiKeyDoc>(KEYS).deleteMany({ ownerId: userId });
  await tx.collection<EndpointDoc>(ENDPOINTS).deleteMany({ ownerId: userId });
  const shown = { "secretBy.userId": userId };
  await disableAll(tx, shown, "secret_exposed");
  await tx
    .collection<EndpointDoc>(ENDPOINTS)
    .updateMany(shown, { $set: { secretBy: null } });
  const sent = tx.collection<DeliveryDoc>(DELIVERIES);
  for (const { _id, eventType, payload } of await sent
    .find({ person: userId })
    .toArray()) {
    const def = registry.event(eventType)?.def;
    const rest = def ? blanked(def, payload) : {};
    await sent.updateOne({ _id }, { $set: { payload: rest }, $unset: { person: 1 } });
  }
}

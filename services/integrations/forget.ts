/** Deletes the keys and endpoints of a deleted account, and erases the person's data in deliveries. */

import type { Tx } from "#backbone";
import { blankPayload, type Registry } from "#backbone/contracts";
import { deliveries, disableAll, endpoints, keys } from "./repository.ts";

export async function forgetPerson(
  tx: Tx<"integrations">,
  userId: string,
  registry: Registry,
): Promise<void> {
  await keys(tx).deleteMany({ ownerId: userId });
  await endpoints(tx).deleteMany({ ownerId: userId });
  const shown = { "secretBy.userId": userId };
  await disableAll(tx, shown, "secret_exposed");
  await endpoints(tx).updateMany(shown, { $set: { secretBy: null } });
  const sent = deliveries(tx);
  for (const { _id, eventType, payload } of await sent
    .find({ person: userId })
    .toArray()) {
    const def = registry.event(eventType)?.def;
    const rest = def ? blankPayload(def, payload) : {};
    await sent.updateOne({ _id }, { $set: { payload: rest }, $unset: { person: 1 } });
  }
}

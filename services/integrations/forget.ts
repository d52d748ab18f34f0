/**
 * Handles the deletion of a user account: deletes the user's API keys and webhook endpoints, and erases their personal
 * data from the stored webhook deliveries.
 */

import type { Tx } from "#backbone";
import { blankStoredPayload, type Registry } from "#backbone/contracts";
import { deliveries, disableEndpoints, endpoints, keys } from "./repository.ts";

export async function forgetPerson(
  tx: Tx<"integrations">,
  userId: string,
  registry: Registry,
): Promise<void> {
  await keys(tx).deleteMany({ ownerId: userId });
  await endpoints(tx).deleteMany({ ownerId: userId });
  const secretFilter = { "secretBy.userId": userId };
  await disableEndpoints(tx, secretFilter, "secret_exposed");
  await endpoints(tx).updateMany(secretFilter, { $set: { secretBy: null } });
  const deliveryLog = deliveries(tx);
  for (const { _id, eventType, payload } of await deliveryLog
    .find({ person: userId })
    .toArray()) {
    const event = registry.event(eventType);
    // A delivery does not record its payload's version, so only the fields of the current version are kept.
    const erasedPayload = event
      ? blankStoredPayload(event, { version: undefined, payload }).payload
      : {};
    await deliveryLog.updateOne(
      { _id },
      { $set: { payload: erasedPayload }, $unset: { person: 1 } },
    );
  }
}

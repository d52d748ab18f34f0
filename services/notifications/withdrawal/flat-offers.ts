/** A flat is offered to whoever verifies an address on the manager's list, also while they accept an invitation to it. */

import type { Tx } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import { residents } from "../directory/directory.ts";
import { notifications } from "../repository.ts";

/** How long e-mails and pushes about an offer wait for the person to join. Milliseconds. */
export const OFFER_WAITS_MS = 10_000;

export async function hasClaimed(
  reader: DbOrTx,
  userId: string,
  unitId: string,
): Promise<boolean> {
  const found = await residents(reader)
    .find({ userId, unitId, $or: [{ verified: true }, { pending: true }] })
    .toArray();
  return found.length > 0;
}

/** Hides the offer in the app, and keeps it from being sent. */
export async function withdrawOffer(
  tx: Tx<"notifications">,
  { userId, unitId }: { userId: string; unitId: string },
): Promise<void> {
  const offers: object = { userId, template: "residency_offered", "subject.id": unitId };
  await notifications(tx).updateMany(offers, { $set: { blank: true } });
}

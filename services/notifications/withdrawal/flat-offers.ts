/**
 * Withdraws needless offers to join a flat. A user gets such an offer when they verify an e-mail address that is on the
 * flat's contact list. The offer becomes needless when they join that flat.
 */

import type { Tx } from "#backbone";
import type { DbOrTx } from "#shared/mongo/collection";
import { residents } from "../directory/directory.ts";
import { notifications } from "../repository.ts";

/**
 * How long the e-mail, SMS and push messages that offer a user to join a flat are delayed. If the user joins the flat
 * in that time, the messages are not sent.
 */
export const OFFER_DELAY_MS = 10_000;

export async function hasResidency(
  reader: DbOrTx,
  userId: string,
  unitId: string,
): Promise<boolean> {
  const residencies = await residents(reader)
    .find({ userId, unitId, $or: [{ verified: true }, { pending: true }] })
    .toArray();
  return residencies.length > 0;
}

/** Hides the notification that offers the user to join this flat, and keeps its queued messages from being sent. */
export async function withdrawOffer(
  tx: Tx<"notifications">,
  { userId, unitId }: { userId: string; unitId: string },
): Promise<void> {
  const offerFilter: object = {
    userId,
    template: "residency_offered",
    "subject.id": unitId,
  };
  await notifications(tx).updateMany(offerFilter, { $set: { blank: true } });
}

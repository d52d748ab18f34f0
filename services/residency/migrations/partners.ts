/**
 * A migration that records who has brought a partner, which releases up to 2.0.0 did not. The confirmation has created
 * the contact and updated the residency at the same instant, so the link is found unless the residency has changed since.
 */
import type { Db } from "mongodb";
import { contacts, residencies } from "../repository.ts";
import { JOINED_STATUS_FILTER } from "../residencies/view-person.ts";

export async function linkPartners(db: Db): Promise<void> {
  for await (const { unitId, userId, updatedAt } of residencies(db).find({
    status: JOINED_STATUS_FILTER,
    partnerRequest: { $type: "null" },
  }))
    await contacts(db).updateOne(
      {
        unitId,
        relation: "family",
        createdAt: updatedAt,
        userId: { $ne: userId },
        broughtBy: { $exists: false },
      },
      { $set: { broughtBy: userId } },
    );
}

/**
 * A migration that erases the caller's name and phone number from tickets whose reporter has deleted their account.
 * Tickets of releases up to 1.8.0 still have them.
 */
import type { Db } from "mongodb";
import { tickets } from "../repository.ts";

export async function eraseCallersOfDeletedReporters(db: Db): Promise<void> {
  await tickets(db).updateMany(
    { reporterId: null, recordedById: { $ne: null }, caller: { $ne: null } },
    { $set: { caller: null }, $inc: { version: 1 } },
  );
}

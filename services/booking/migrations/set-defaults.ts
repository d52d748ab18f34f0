/** A migration that adds two fields to the resources and bookings of builds before 1.0.0. */
import type { Db } from "mongodb";
import { bookings, resources } from "../repository.ts";

export async function setDefaults(db: Db): Promise<void> {
  const absent = { $exists: false };
  await resources(db).updateMany(
    { quotaPer: absent },
    { $set: { quotaPer: "resident" } },
  );
  await bookings(db).updateMany(
    { needsApproval: absent },
    { $set: { needsApproval: false } },
  );
}

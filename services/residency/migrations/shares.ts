import type { Db } from "mongodb";
import { units } from "../repository.ts";

/** A migration that gives the units of builds before 1.0.0 an empty share. */
export async function ensureShares(db: Db): Promise<void> {
  await units(db).updateMany({ share: { $exists: false } }, { $set: { share: null } });
}

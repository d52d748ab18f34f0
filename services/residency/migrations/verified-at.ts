/** A migration that estimates `verifiedAt` for the verified residencies of builds before 1.0.0. */
import type { Db } from "mongodb";
import { findBuilding, residencies } from "../repository.ts";
import { startOfDay } from "../residencies/stay.ts";

export async function ensureVerifiedAt(db: Db): Promise<void> {
  const filter = { status: "verified" as const, verifiedAt: { $exists: false } };
  for await (const residency of residencies(db).find(filter)) {
    const { _id, buildingId, version, createdAt, updatedAt, from } = residency;
    const { timeZone } = await findBuilding(db, buildingId);
    const start = Math.max(+createdAt, from ? +startOfDay(from, timeZone) : 0);
    // If the residency was updated at most once, its last write was the verification.
    const verifiedAt = version <= 2 ? updatedAt : new Date(start);
    await residencies(db).updateOne({ _id, ...filter }, { $set: { verifiedAt } });
  }
}

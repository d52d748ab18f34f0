import type { Db } from "mongodb";
import { indexes } from "../generation.ts";

/** Adds the numbers that the first releases did not store: the version of the rules, and a rebuild's generation. */
export async function completeIndex(db: Db): Promise<void> {
  const missing = { $exists: false };
  await indexes(db).updateMany({ rules: missing }, { $set: { rules: 1 } });
  await indexes(db).updateMany(
    { rebuild: { $ne: null }, "rebuild.rules": missing },
    { $set: { "rebuild.rules": 1 } },
  );
  await indexes(db).updateMany({ last: { $ne: null }, "last.generation": missing }, [
    { $set: { "last.generation": "$live" } },
  ]);
}

/** A migration that adds a public id to the contacts that an earlier release has stored. */
import type { Db } from "mongodb";
import { v5 } from "uuid";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { contacts } from "../repository.ts";

/** An arbitrary but fixed namespace for the UUIDs that are derived from the contacts' keys. */
const NAMESPACE = "0193a1f0-5d1c-7000-8000-6c6973740001";

export function ensureContactIds(db: Db, logger: Pick<Logger, "info">): Promise<void> {
  const collection = contacts(db);
  const missingIdFilter = { id: { $exists: false } };
  return upgradeDocuments(
    collection.find(missingIdFilter, { projection: { _id: 1 } }),
    (batch) =>
      collection.bulkWrite(
        batch.map(({ _id }) => ({
          updateOne: {
            filter: { _id, ...missingIdFilter },
            update: { $set: { id: v5(_id, NAMESPACE) } },
          },
        })),
        { ordered: false },
      ),
    logger,
  );
}

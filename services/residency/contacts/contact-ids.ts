/** Adds ids to contacts of earlier versions. */
import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { contacts } from "../repository.ts";
import { idOfKey } from "./contacts.ts";

export function ensureContactIds(db: Db, logger: Pick<Logger, "info">): Promise<void> {
  const list = contacts(db);
  const without = { id: { $exists: false } };
  return upgradeDocuments(
    list.find(without, { projection: { _id: 1 } }),
    (old) =>
      list.bulkWrite(
        old.map(({ _id }) => ({
          updateOne: {
            filter: { _id, ...without },
            update: { $set: { id: idOfKey(_id) } },
          },
        })),
        { ordered: false },
      ),
    logger,
  );
}

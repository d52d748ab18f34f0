/**
 * A migration for transfers that were imported before release 1.0.0. One without a `form` came from CAMT, and the only
 * type of CAMT message that was read then is camt.053.
 */
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { transfers } from "../documents/bank-files/repository.ts";

export const nameTransferFormats: Migration = (db, logger) =>
  upgradeDocuments(
    transfers(db).find(
      { message: { $exists: false } },
      { projection: { form: 1 }, ...WITHOUT_DEADLINE },
    ),
    (batch) =>
      transfers(db).bulkWrite(
        batch.map(({ _id, form = "camt" }) => ({
          updateOne: {
            filter: { _id },
            update: { $set: { form, message: form === "camt" ? "camt.053" : form } },
          },
        })),
      ),
    logger,
  );

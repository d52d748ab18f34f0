import { type Migration, upgradeDocuments } from "#backbone/support";
import { events } from "../repository.ts";

/** A migration that removes the texts of private messages, which releases up to 1.9.0 have logged. */
export const blankMessages: Migration = (db, logger) =>
  upgradeDocuments(
    events(db).find({ eventType: "message.sent", payload: /"body":"[^"]/ }),
    (batch) =>
      events(db).bulkWrite(
        batch.map(({ _id, payload }) => ({
          updateOne: {
            filter: { _id },
            update: {
              $set: { payload: JSON.stringify({ ...JSON.parse(payload), body: "" }) },
            },
          },
        })),
      ),
    logger,
  );

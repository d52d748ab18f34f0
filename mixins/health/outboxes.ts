/** Finds events that wait in their outbox because no queue is bound for their type. */
import type { Db } from "mongodb";
import { MAX_TIME_MS } from "../base/mongo/client.ts";
import { withDeadline } from "../base/mongo/deadline.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { OUTBOX, type OutboxRow, UNROUTABLE_ROWS } from "../outbox/row.ts";
import type { Symptom } from "./symptom-tracker.ts";

export async function findUnroutableSymptoms(
  db: Db,
  subject: string,
): Promise<Symptom[]> {
  const row = await withDeadline(MAX_TIME_MS, (deadline) =>
    libraryCollection<OutboxRow>(db, OUTBOX).findOne(
      { ...UNROUTABLE_ROWS, optional: { $exists: false } },
      { projection: { eventType: 1 }, ...deadline },
    ),
  );
  if (!row) return [];
  return [
    {
      code: "events_unroutable",
      subject,
      message: `Events of the type ${row.eventType} wait in the outbox, because no queue is bound for them`,
      remedy:
        "start the service that consumes them; if there is none, check the type's spelling, or publish it as optional",
    },
  ];
}

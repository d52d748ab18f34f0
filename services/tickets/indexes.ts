import type { Db } from "mongodb";
import { DAY_S } from "#backbone/basics";
import { alarms } from "./alarm-limit.ts";
import { attachments } from "./attachments.ts";
import { deskIndexes } from "./desk/indexes.ts";
import { history } from "./history.ts";
import { comments, tickets } from "./repository.ts";

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    tickets(db).createIndexes([
      { key: { buildingId: 1, number: 1 }, unique: true },
      { key: { assigneeId: 1, status: 1, _id: -1 } },
      { key: { "mergedInto.id": 1 }, sparse: true },
      { key: { "incident.id": 1 }, sparse: true },
      ...deskIndexes,
    ]),
    alarms(db).createIndex({ lastAt: 1 }, { expireAfterSeconds: DAY_S }),
    history(db).createIndexes([
      { key: { ticketId: 1, _id: -1 } },
      { key: { actorId: 1 } },
      { key: { peopleIds: 1 } },
    ]),
    attachments(db).createIndexes([
      { key: { ticketId: 1, _id: -1 } },
      { key: { uploaderId: 1 } },
    ]),
    comments(db).createIndexes([
      { key: { ticketId: 1, _id: -1 } },
      { key: { authorId: 1 } },
    ]),
  ]);
}

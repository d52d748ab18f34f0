/** A migration that converts the ways in which releases up to 1.9.0 have stored tickets. */
import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import { dropIndexes, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { UNASSIGNED } from "../desk/desk.ts";
import { UNFINISHED_STATUSES } from "../desk/indexes.ts";
import { history } from "../history.ts";
import { tickets } from "../repository.ts";
import { DEFAULT_TARGET_HOURS } from "../sla.ts";

const ABSENT = { $exists: false };
const DEFAULTS = {
  recordedById: null,
  caller: null,
  teamId: null,
  mergedInto: null,
  incident: null,
  targets: DEFAULT_TARGET_HOURS,
};

export async function convertTickets(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  const convert = (filter: object, $set: object) =>
    upgradeDocuments(
      tickets(db).find(filter, { projection: { _id: 1 }, ...WITHOUT_DEADLINE }),
      (batch) =>
        tickets(db).updateMany({ ...filter, _id: { $in: batch.map(({ _id }) => _id) } }, [
          { $set },
        ]),
      logger,
    );
  const defaults = Object.entries(DEFAULTS);
  await convert(
    { $or: defaults.map(([name]) => ({ [name]: ABSENT })) },
    Object.fromEntries(
      defaults.map(([name, value]) => [name, { $ifNull: [`$${name}`, value] }]),
    ),
  );
  // A caller without `recordedById` meant that the reporter was the member of staff.
  await convert(
    { caller: { $ne: null }, recordedById: null, isForBuilding: { $ne: true } },
    { isForBuilding: true },
  );
  // The flag alone meant that the reporter had left the ticket's own unit, and the last check ran at the move-out.
  const hasLeft = { reporterLeft: true, reporterId: { $ne: null } };
  await convert(
    { ...hasLeft, "formerUnitIds.0": ABSENT },
    { formerUnitIds: ["$unitId"] },
  );
  await convert(
    { ...hasLeft, reporterLeftAt: null, residencyCheckedAt: { $exists: true } },
    { reporterLeftAt: "$residencyCheckedAt" },
  );
  await copyAssignees(db);
  await dropIndexes(tickets(db), ["buildingId_1_status_1__id_-1"]);
}

/**
 * Gives duplicates the assignee that their main ticket got after the merge. A duplicate that was assigned later than its
 * main ticket keeps its own assignee, who gets it when it becomes separate again.
 */
async function copyAssignees(db: Db): Promise<void> {
  const status = { $in: UNFINISHED_STATUSES };
  const mainIds = await tickets(db).distinct(
    "mergedInto.id",
    { "mergedInto.id": { $gt: "" }, status },
    WITHOUT_DEADLINE,
  );
  const filter = { _id: { $in: mainIds }, assigneeId: { $ne: null } };
  for await (const { _id, assigneeId } of tickets(db).find(filter, WITHOUT_DEADLINE)) {
    const duplicates = await tickets(db)
      .find({ "mergedInto.id": _id, status, assigneeId: { $ne: assigneeId } })
      .toArray();
    for (const { _id: duplicateId, version } of duplicates) {
      const lastAssignment = await history(db).findOne(
        { ticketId: { $in: [_id, duplicateId] }, "changes.field": "assigneeId" },
        { sort: { _id: -1 } },
      );
      if (lastAssignment?.ticketId === duplicateId) continue;
      await tickets(db).updateOne(
        { _id: duplicateId, version },
        {
          $set: { assigneeId, "desk.assignee": assigneeId ?? UNASSIGNED },
          $inc: { version: 1 },
        },
      );
    }
  }
}

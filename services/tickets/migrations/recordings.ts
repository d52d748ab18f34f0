/**
 * Gives the building those tickets that staff have recorded under releases up to 1.9.0 without naming a caller. Only
 * staff could report a problem where they have never lived, so these tickets are certain, and all others stay their
 * reporter's. A job does the work, because it must ask the residency service.
 */
import { type JobKind, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import type { DomainMigration } from "#shared/domain/parts";
import { areas } from "../areas/area.ts";
import { publishUpdated } from "../events.ts";
import { history } from "../history.ts";
import { counters, saveTicket, tickets } from "../repository.ts";

const JOB_KIND = "check-earlier-recordings";
const SYSTEM_ACTOR_ID = "system:tickets";
const BATCH_SIZE = 500;
/** Selects the buildings with unchecked tickets. */
const UNCHECKED_FILTER = { $expr: { $lt: [{ $ifNull: ["$checked", 0] }, "$value"] } };
const CHECK_JOB = { kind: JOB_KIND, key: JOB_KIND, data: {} };

export const scheduleRecordingCheck: DomainMigration<"tickets"> = async (
  db,
  _,
  store,
) => {
  if (await counters(db).findOne(UNCHECKED_FILTER))
    await store.inTransaction((tx) => tx.schedule(CHECK_JOB));
};

export const checkEarlierRecordings: JobKind<"tickets", object> = {
  kind: JOB_KIND,
  async run(_, { store: { db }, call }) {
    const counter = await counters(db).findOne(UNCHECKED_FILTER);
    if (!counter) return async () => {};
    const { _id: buildingId, checked = 0, value } = counter;
    const lastNumber = Math.min(value, checked + BATCH_SIZE);
    const batch = await tickets(db)
      .find({
        buildingId,
        number: { $gt: checked, $lte: lastNumber },
        isForBuilding: { $exists: false },
        reporterId: { $ne: null },
        recordedById: null,
        caller: null,
      })
      .toArray();
    const { logins } =
      batch.length > 0
        ? await call("residency.listLogins", { buildingId })
        : { logins: [] };
    const homesByUser = Map.groupBy(logins, ({ userId }): string | null => userId);
    const areaIds = await areas(db).distinct("_id", { buildingId });
    // Staff may have moved a resident's ticket to a neighbour's unit.
    const movedIds = await history(db).distinct("ticketId", {
      ticketId: { $in: batch.map(({ _id }) => _id) },
      "changes.field": "unitId",
    });
    const recordings = batch.filter(({ _id, reporterId, unitId }) => {
      const homes = homesByUser.get(reporterId);
      if (!homes) return true;
      const mayBeOwn = areaIds.includes(unitId) || movedIds.includes(_id);
      return !mayBeOwn && homes.every((home) => home.unitId !== unitId);
    });
    return async (tx) => {
      const filter = { _id: { $in: recordings.map(({ _id }) => _id) } };
      for (const before of await tickets(tx).find(filter).toArray()) {
        const after = {
          ...before,
          isForBuilding: true,
          reporterLeft: false,
          version: before.version + 1,
        };
        await saveTicket(tx, before, after, { actorId: SYSTEM_ACTOR_ID });
        // The event takes the ticket out of its reporter's search results.
        publishUpdated(tx, after, SYSTEM_ACTOR_ID);
      }
      await counters(tx).updateOne(
        { _id: buildingId },
        { $max: { checked: lastNumber } },
      );
      await tx.schedule({ ...CHECK_JOB, key: newId() });
    };
  },
  ...untilDone,
};

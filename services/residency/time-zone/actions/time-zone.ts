/** Actions that preview and carry out the correction of a building's time zone. */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { toLocalTime } from "#shared/days";
import { implement } from "#shared/domain/implement";
import { save } from "#shared/mongo/save";
import { TimeZoneUnconfirmedError } from "../../errors.ts";
import { publishBuildingUpdated } from "../../events.ts";
import { viewBuilding } from "../../model.ts";
import { buildings, findManagedBuilding, residencies } from "../../repository.ts";
import { scheduleStayTimers } from "../../residencies/timers.ts";
import { countOpenTickets, isConfirmed } from "../../retirement/affected.ts";

/** Builds a filter for the residencies with a planned first or last day, whose timers depend on the time zone. */
const buildPlannedStaysFilter = (buildingId: string) => ({
  buildingId,
  $or: [
    { status: "upcoming" as const },
    { status: "verified" as const, to: { $gt: "" } },
  ],
});

async function countAffected(db: Db, call: Call, buildingId: string) {
  const [{ bookings }, stays] = await Promise.all([
    call("booking.upcoming", { buildingId }),
    residencies(db).countDocuments(buildPlannedStaysFilter(buildingId)),
  ]);
  return { bookings, stays };
}

const formatLocalTime = (timeZone: string, now: Date): string =>
  toLocalTime(now, timeZone).toPlainDateTime().toString({ smallestUnit: "minute" });

export const previewTimeZone = implement(
  "residency.previewTimeZone",
  async ({ params: { id, timeZone }, actor, call, store, now }) => {
    const building = await findManagedBuilding(store.db, id, actor);
    return {
      localTime: formatLocalTime(building.timeZone, now),
      newLocalTime: formatLocalTime(timeZone, now),
      affected: await countAffected(store.db, call, id),
      openTickets: await countOpenTickets(call, { buildingId: id }),
    };
  },
);

export const changeTimeZone = implement(
  "residency.changeTimeZone",
  async ({ params, actor, call, ifMatch, store }) => {
    const { id, timeZone } = params;
    await findManagedBuilding(store.db, id, actor);
    const affected = await countAffected(store.db, call, id);
    return store.inTransaction(async (tx) => {
      const building = await buildings(tx).findOne({ _id: id });
      if (!building) throw new NotFoundError("The building");
      checkVersion(building, ifMatch);
      if (building.timeZone === timeZone) return viewBuilding(building);
      if (!isConfirmed(affected, params.affected))
        throw new TimeZoneUnconfirmedError(affected);
      const updatedBuilding = await save(tx, buildings, building, { timeZone });
      const stays = residencies(tx).find(buildPlannedStaysFilter(id));
      for (const stay of await stays.toArray())
        await scheduleStayTimers(tx, stay, timeZone);
      publishBuildingUpdated(
        tx,
        updatedBuilding,
        actor.userId,
        ["timeZone"],
        building.timeZone,
      );
      return viewBuilding(updatedBuilding);
    });
  },
);

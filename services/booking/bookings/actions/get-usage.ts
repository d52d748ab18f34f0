import { setImmediate } from "node:timers/promises";
import { MINUTE_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { bookings, resources } from "../../repository.ts";
import type { TimeWindow } from "../../resources/calendar.ts";
import { computeUtilisation } from "../../resources/usage.ts";

export const getUsage = implement(
  "booking.getUsage",
  async ({ params, store: { db } }) => {
    const { buildingId } = params;
    const [from, to] = [new Date(params.from), new Date(params.to)];
    const status = { $in: ["confirmed", "checked_in", "completed"] };
    const bookedMs = {
      $sum: { $subtract: [{ $min: ["$to", to] }, { $max: ["$from", from] }] },
    };
    const buildingResources = await resources(db).find({ buildingId }).toArray();
    const timezone = buildingResources[0]?.timeZone ?? "UTC";
    const toWallClock = (date: string): object => ({
      $toDouble: {
        $toDate: { $dateToString: { date, timezone, format: "%Y-%m-%dT%H:%M:%S" } },
      },
    });
    const bookedWindows = {
      $push: { start: toWallClock("$from"), end: toWallClock("$to") },
    };
    const usageByResource = await bookings(db)
      .aggregate<{ _id: string; booked: TimeWindow[]; ms: number }>([
        { $match: { buildingId, to: { $gt: from }, from: { $lt: to }, status } },
        { $group: { _id: "$resourceId", booked: bookedWindows, ms: bookedMs } },
      ])
      .toArray();
    const items = [];
    for (const resource of buildingResources) {
      const { _id: resourceId, name, status } = resource;
      const { booked: bookedWindows = [], ms: bookedMs = 0 } =
        usageByResource.find(({ _id }) => _id === resourceId) ?? {};
      if (bookedWindows.length === 0 && status === "inactive") continue;
      const share = computeUtilisation(resource, bookedWindows, from, to);
      const minutes = Math.round(bookedMs / MINUTE_MS);
      const item = { resourceId, name, bookings: bookedWindows.length, minutes };
      items.push(share === undefined ? item : { ...item, share });
      // Yields to the event loop after each resource, because calculating its usage takes several milliseconds.
      await setImmediate();
    }
    return { items };
  },
);

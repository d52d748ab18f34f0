import { setImmediate } from "node:timers/promises";
import { MINUTE_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { bookings, resources } from "../../repository.ts";
import type { Window } from "../../resources/calendar.ts";
import { computeUtilisation } from "../../resources/usage.ts";

export const getUsage = implement(
  "booking.getUsage",
  async ({ params, store: { db } }) => {
    const { buildingId } = params;
    const [from, to] = [new Date(params.from), new Date(params.to)];
    const status = { $in: ["confirmed", "checked_in", "completed"] };
    const ms = {
      $sum: { $subtract: [{ $min: ["$to", to] }, { $max: ["$from", from] }] },
    };
    const buildingResources = await resources(db).find({ buildingId }).toArray();
    const timezone = buildingResources[0]?.timeZone ?? "UTC";
    const toWallClock = (date: string): object => ({
      $toDouble: {
        $toDate: { $dateToString: { date, timezone, format: "%Y-%m-%dT%H:%M:%S" } },
      },
    });
    const booked = { $push: { start: toWallClock("$from"), end: toWallClock("$to") } };
    const sums = await bookings(db)
      .aggregate<{ _id: string; booked: Window[]; ms: number }>([
        { $match: { buildingId, to: { $gt: from }, from: { $lt: to }, status } },
        { $group: { _id: "$resourceId", booked, ms } },
      ])
      .toArray();
    const items = [];
    for (const resource of buildingResources) {
      const { _id: resourceId, name, status } = resource;
      const { booked = [], ms = 0 } = sums.find(({ _id }) => _id === resourceId) ?? {};
      if (booked.length === 0 && status === "inactive") continue;
      const share = computeUtilisation(resource, booked, from, to);
      const minutes = Math.round(ms / MINUTE_MS);
      const item = { resourceId, name, bookings: booked.length, minutes };
      items.push(share === undefined ? item : { ...item, share });
      // Yields to the event loop after each resource, because calculating its usage takes several milliseconds.
      await setImmediate();
    }
    return { items };
  },
);

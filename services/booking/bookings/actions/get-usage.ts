import { MINUTE_MS } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { bookings, resources } from "../../repository.ts";

export const getUsage = implement(
  "booking.getUsage",
  async ({ params, store: { db } }) => {
    const { buildingId } = params;
    const [from, to] = [new Date(params.from), new Date(params.to)];
    const status = { $in: ["confirmed", "checked_in", "completed"] };
    const ms = {
      $sum: { $subtract: [{ $min: ["$to", to] }, { $max: ["$from", from] }] },
    };
    const [all, sums] = await Promise.all([
      resources(db)
        .find({ buildingId }, { projection: { name: 1, status: 1 } })
        .toArray(),
      bookings(db)
        .aggregate<{ _id: string; count: number; ms: number }>([
          { $match: { buildingId, to: { $gt: from }, from: { $lt: to }, status } },
          { $group: { _id: "$resourceId", count: { $sum: 1 }, ms } },
        ])
        .toArray(),
    ]);
    return {
      items: all.flatMap(({ _id: resourceId, name, status }) => {
        const { count = 0, ms = 0 } = sums.find(({ _id }) => _id === resourceId) ?? {};
        if (count === 0 && status === "inactive") return [];
        return { resourceId, name, bookings: count, minutes: Math.round(ms / MINUTE_MS) };
      }),
    };
  },
);

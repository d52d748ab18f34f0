/** Completes what releases before 2.0.0 have stored about the retirements and shares of units. */
import type { Db } from "mongodb";
import { WITHOUT_DEADLINE } from "#backbone/support";
import { buildings, removedContacts, residencies, units } from "../repository.ts";

/** Gives a retired unit without a history the entry for its retirement, and drops a history that misses the share. */
export async function completeUnitHistories(db: Db): Promise<void> {
  const retirement = {
    at: { $dateToString: { date: "$retiredAt" } },
    from: null,
    value: false,
  };
  await units(db).updateMany(
    { retiredAt: { $type: "date" }, useChanges: { $exists: false } },
    [{ $set: { useChanges: [retirement] } }],
    WITHOUT_DEADLINE,
  );
  const values = {
    $concatArrays: [["$shareHistory.first"], "$shareHistory.changes.value"],
  };
  await units(db).updateMany(
    { shareHistory: { $exists: true }, $expr: { $ne: [{ $last: values }, "$share"] } },
    { $unset: { shareHistory: "" } },
    WITHOUT_DEADLINE,
  );
}

/** Sets `isVacated` on the residencies that have ended at the very time of a retirement in their building. */
export async function markVacatedResidencies(db: Db): Promise<void> {
  for await (const { _id: buildingId, retiredAt } of buildings(db).find(
    {},
    WITHOUT_DEADLINE,
  )) {
    const unitDocs = await units(db)
      .find({ buildingId, useChanges: { $exists: true } })
      .toArray();
    const times = [
      retiredAt,
      ...(await removedContacts(db).distinct("removedAt", { buildingId })),
      ...unitDocs.flatMap(({ useChanges = [], undoneRemovals = [] }) => [
        ...useChanges.flatMap(({ value, at, clearedAt = at }) =>
          value ? [] : clearedAt,
        ),
        ...undoneRemovals.map(({ at }) => at),
      ]),
    ].flatMap((time) => (time ? new Date(time) : []));
    if (times.length > 0)
      await residencies(db).updateMany(
        { buildingId, status: { $in: ["ended", "revoked"] }, updatedAt: { $in: times } },
        { $set: { isVacated: true } },
      );
  }
}

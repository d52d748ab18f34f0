/** Releases up to 1.1.0 deleted an owner's or tenant's entry with the login. The name is gone, so a manager must enter it again. */
import type { Db } from "mongodb";
import { PAYING } from "../contacts/records.ts";
import { ACCOUNT_DELETED } from "../model.ts";
import { contacts, residencies } from "../repository.ts";
import { dayOf } from "./stay.ts";

/** Until the unit has somebody in that place again, or a manager has set the residency's last day. */
export async function findLostPayers(
  db: Db,
  buildingId: string,
  timeZone: string,
  now: Date,
) {
  const ended = await residencies(db)
    .find({
      buildingId,
      reason: ACCOUNT_DELETED,
      method: { $ne: null },
      relation: { $in: PAYING },
      isContinued: { $exists: false },
    })
    .toArray();
  const open = ended.filter(
    ({ to, updatedAt }) => !to || to > dayOf(updatedAt, timeZone),
  );
  if (open.length === 0) return [];
  const unitId = { $in: open.map((one) => one.unitId) };
  const present = await Promise.all([
    residencies(db)
      .find({ unitId, buildingId, status: { $in: ["verified", "upcoming"] } })
      .toArray(),
    contacts(db)
      .find({ unitId, userId: null, to: { $not: { $lt: dayOf(now, timeZone) } } })
      .toArray(),
  ]);
  const taken = new Set(
    present.flat().map((one) => `${one.unitId}/${one.relation ?? "tenant"}`),
  );
  return open
    .filter((one) => !taken.has(`${one.unitId}/${one.relation}`))
    .map(({ _id: residencyId, unitId, relation, updatedAt }) => ({
      residencyId,
      unitId,
      relation,
      deletedAt: updatedAt.toISOString(),
    }));
}

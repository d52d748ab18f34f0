/** Releases up to 1.1.0 deleted an owner's or tenant's entry with the login. The name is gone, so a manager must enter it again. */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { ContactDoc } from "../contacts/contacts.ts";
import { continueResidency, PAYING } from "../contacts/records.ts";
import { ACCOUNT_DELETED, type ResidencyDoc } from "../model.ts";
import { contacts, residencies, saveResidency } from "../repository.ts";
import { checkOrder, dayOf } from "./stay.ts";

const LOST: Filter<ResidencyDoc> = {
  reason: ACCOUNT_DELETED,
  method: { $ne: null },
  relation: { $in: PAYING },
  isContinued: { $exists: false },
};

/** Until the unit has somebody in that place again, or a manager has set the residency's last day. */
export async function findLostPayers(
  db: Db,
  buildingId: string,
  timeZone: string,
  now: Date,
) {
  const ended = await residencies(db)
    .find({ buildingId, ...LOST })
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

/**
 * Makes the new entry the record that a deleted login leaves today, so the fees go on without a break, on the same payer account.
 * @throws NotFoundError, StayEmptyError
 */
export async function continueLostPayer(
  tx: Tx<"residency">,
  residencyId: string,
  entry: ContactDoc,
): Promise<ContactDoc> {
  const old = await residencies(tx).findOne({
    _id: residencyId,
    unitId: entry.unitId,
    ...LOST,
  });
  if (!old) throw new NotFoundError("The lost payer");
  const record = continueResidency(old, undefined, undefined, old.updatedAt);
  const stay = { from: entry.from ?? old.from ?? null, to: entry.to ?? old.to ?? null };
  checkOrder(stay);
  await saveResidency(tx, { ...old, isContinued: true, version: old.version + 1 }, old);
  return { ...record, ...entry, ...stay, id: old._id, relation: old.relation };
}

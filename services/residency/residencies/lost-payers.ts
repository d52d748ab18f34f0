/**
 * Finds and repairs "lost payers": owners and tenants whose contact was deleted together with their user account by
 * release 1.1.0 or earlier. Their name is gone, so a manager must enter it again.
 */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { ContactDoc } from "../contacts/contacts.ts";
import { buildPayerRecord, PAYING_RELATIONS } from "../contacts/payer-records.ts";
import { ACCOUNT_DELETED, type ResidencyDoc } from "../model.ts";
import { contacts, residencies, saveResidency } from "../repository.ts";
import { checkDayOrder, toLocalDay } from "./stay.ts";

const LOST_PAYER_FILTER: Filter<ResidencyDoc> = {
  reason: ACCOUNT_DELETED,
  method: { $ne: null },
  relation: { $in: PAYING_RELATIONS },
  isContinued: { $exists: false },
};

/**
 * Returns the owners and tenants who were erased with their account and are not charged any more. A person stays in
 * this list until the unit has another person with the same relation, or a manager has set the residency's last day.
 */
export async function findLostPayers(
  db: Db,
  buildingId: string,
  timeZone: string,
  now: Date,
) {
  const endedResidencies = await residencies(db)
    .find({ buildingId, ...LOST_PAYER_FILTER })
    .toArray();
  const unresolved = endedResidencies.filter(
    ({ to, updatedAt }) => !to || to > toLocalDay(updatedAt, timeZone),
  );
  if (unresolved.length === 0) return [];
  const unitId = { $in: unresolved.map((person) => person.unitId) };
  const currentPeople = await Promise.all([
    residencies(db)
      .find({ unitId, buildingId, status: { $in: ["verified", "upcoming"] } })
      .toArray(),
    contacts(db)
      .find({ unitId, userId: null, to: { $not: { $lt: toLocalDay(now, timeZone) } } })
      .toArray(),
  ]);
  const filledPositions = new Set(
    currentPeople
      .flat()
      .map((person) => `${person.unitId}/${person.relation ?? "tenant"}`),
  );
  return unresolved
    .filter((person) => !filledPositions.has(`${person.unitId}/${person.relation}`))
    .map(({ _id: residencyId, unitId, relation, updatedAt }) => ({
      residencyId,
      unitId,
      relation,
      deletedAt: updatedAt.toISOString(),
    }));
}

/**
 * Links a new contact to the residency of an owner or tenant who was erased with their account. The person is then
 * charged again without a gap, on the same payer account.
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
    ...LOST_PAYER_FILTER,
  });
  if (!old) throw new NotFoundError("The lost payer");
  const record = buildPayerRecord(old, undefined, undefined, old.updatedAt);
  const stay = { from: entry.from ?? old.from ?? null, to: entry.to ?? old.to ?? null };
  checkDayOrder(stay);
  await saveResidency(tx, { ...old, isContinued: true, version: old.version + 1 }, old);
  return { ...record, ...entry, ...stay, id: old._id, relation: old.relation };
}

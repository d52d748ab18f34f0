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
  const unresolvedResidencies = endedResidencies.filter(
    ({ to, updatedAt }) => !to || to > toLocalDay(updatedAt, timeZone),
  );
  if (unresolvedResidencies.length === 0) return [];
  const unitId = { $in: unresolvedResidencies.map((person) => person.unitId) };
  const currentPeople = await Promise.all([
    residencies(db)
      .find({ unitId, buildingId, status: { $in: ["verified", "upcoming"] } })
      .toArray(),
    contacts(db)
      .find({ unitId, userId: null, to: { $not: { $lt: toLocalDay(now, timeZone) } } })
      .toArray(),
  ]);
  const occupiedRelations = new Set(
    currentPeople
      .flat()
      .map((person) => `${person.unitId}/${person.relation ?? "tenant"}`),
  );
  return unresolvedResidencies
    .filter((person) => !occupiedRelations.has(`${person.unitId}/${person.relation}`))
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
  newContact: ContactDoc,
): Promise<ContactDoc> {
  const endedResidency = await residencies(tx).findOne({
    _id: residencyId,
    unitId: newContact.unitId,
    ...LOST_PAYER_FILTER,
  });
  if (!endedResidency) throw new NotFoundError("The lost payer");
  const record = buildPayerRecord(
    endedResidency,
    undefined,
    undefined,
    endedResidency.updatedAt,
  );
  const stay = {
    from: newContact.from ?? endedResidency.from ?? null,
    to: newContact.to ?? endedResidency.to ?? null,
  };
  checkDayOrder(stay);
  await saveResidency(
    tx,
    { ...endedResidency, isContinued: true, version: endedResidency.version + 1 },
    endedResidency,
  );
  return {
    ...record,
    ...newContact,
    ...stay,
    id: endedResidency._id,
    relation: endedResidency.relation,
  };
}

/** Plans and writes an import in one transaction, so that two simultaneous imports can't create a unit twice. */
import { type FieldError, InvalidInputError } from "../../mixins/kit/errors.ts";
import { newId } from "../../mixins/kit/ids.ts";
import { phoneReader } from "../../mixins/kit/phone.ts";
import type { Store } from "../../mixins/outbox/store.ts";
import type { Tx } from "../../mixins/outbox/transaction.ts";
import type { ContactDoc } from "./contacts.ts";
import { readCsv } from "./contacts-csv.ts";
import { ContactsInvalidError } from "./errors.ts";
import { publishListUpdated, publishUnitStep, publishUnitUpdated } from "./facts.ts";
import { type House, type ListPlan, planList, type Rules } from "./list-plan.ts";
import type { Column, PlacedRow } from "./list-rows.ts";
import type { UnitDoc } from "./model.ts";
import { offerJob } from "./offers.ts";
import { CONTACTS, UNITS } from "./repository.ts";

/** Maximum number of errors in a response. */
const MAX_TOLD = 100;

export interface Import extends Pick<Rules, "addsUnits" | "required"> {
  buildingId: string;
  actorId: string;
  rows: readonly PlacedRow[];
  /** Import the valid rows. Otherwise, one invalid row refuses all. */
  partial: boolean;
  /** Write nothing. */
  dryRun: boolean;
}

/**
 * @param answer creates the response within the transaction, so that a repeated request gets the same @throws
 * ContactsInvalidError
 */
export async function importList<R>(
  store: Store<"residency">,
  task: Import,
  answer: (plan: ListPlan, rejected: FieldError[]) => R,
): Promise<R> {
  const phoneOf = await phoneReader();
  return store.inTransaction(async (tx) => {
    const { buildingId, rows, partial, dryRun, addsUnits, required, actorId } = task;
    const plan = planList(rows, await houseOf(tx, buildingId), {
      now: tx.now,
      newId,
      phoneOf,
      addsUnits,
      required,
    });
    const told = plan.faults.slice(0, MAX_TOLD);
    if (told.length > 0 && !partial && !dryRun)
      throw new ContactsInvalidError(told, plan.faults.length);
    if (!dryRun) await write(tx, plan, { buildingId, actorId });
    return answer(plan, told);
  });
}

async function houseOf(tx: Tx<"residency">, buildingId: string): Promise<House> {
  const units = await tx.collection<UnitDoc>(UNITS).find({ buildingId }).toArray();
  const people = await tx.collection<ContactDoc>(CONTACTS).find({ buildingId }).toArray();
  return { buildingId, units, people };
}

async function write(
  tx: Tx<"residency">,
  { units, people, replaced }: ListPlan,
  { buildingId, actorId }: Pick<Import, "buildingId" | "actorId">,
): Promise<void> {
  await put(tx, UNITS, units.added, units.changed);
  if (replaced.length > 0)
    await tx.collection<ContactDoc>(CONTACTS).deleteMany({ _id: { $in: replaced } });
  const vouched = people.added.map((one) => ({ ...one, vouchedBy: actorId }));
  await put<ContactDoc>(tx, CONTACTS, vouched, people.changed);
  for (const unit of units.added) publishUnitStep(tx, "unit.created", unit, actorId);
  for (const unit of units.changed)
    publishUnitUpdated(tx, unit, actorId, ["floor", "share"]);
  const added = people.added.length - replaced.length;
  publishListUpdated(tx, buildingId, actorId, {
    added,
    changed: people.changed.length + replaced.length,
  });
  if (people.added.some(({ email }) => email !== null))
    await tx.schedule(offerJob(buildingId, tx.now));
}

async function put<D extends { _id: string }>(
  tx: Tx<"residency">,
  name: string,
  added: D[],
  changed: readonly D[],
): Promise<void> {
  const collection = tx.collection<D>(name);
  if (added.length > 0) await collection.insertMany(added);
  if (changed.length === 0) return;
  await collection.bulkWrite(
    changed.map((doc) => ({
      replaceOne: { filter: { _id: doc._id } as never, replacement: doc as never },
    })),
  );
}

/** @throws InvalidInputError */
export function rowsOf(
  field: string,
  {
    rows,
    csv,
  }: { rows: readonly PlacedRow["row"][] | undefined; csv: string | undefined },
  required: readonly Column[],
): PlacedRow[] {
  if (csv !== undefined) return readCsv(csv, required);
  if (rows) return rows.map((row, index) => ({ place: `/${field}/${index}`, row }));
  const errors = [{ path: `/${field}`, message: "is required" }];
  throw new InvalidInputError(`Send ${field} as JSON, or as text/csv.`, { errors });
}

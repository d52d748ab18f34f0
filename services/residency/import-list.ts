/** Plans and writes an import in one transaction, so that two simultaneous imports can't create a unit twice. */

import type { Store, Tx } from "#backbone";
import { inPieces, PIECE } from "#backbone/basics";
import { pack, unpack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import type { ContactDoc } from "./contacts.ts";
import { ContactsInvalidError } from "./errors.ts";
import { publishListUpdated, publishUnitStep, publishUnitUpdated } from "./facts.ts";
import type {
  ImportPlan,
  PackedChanges,
  PackedHouse,
  planImport,
  SentList,
} from "./import-plan.ts";
import type { Rules } from "./list-plan.ts";
import type { UnitDoc } from "./model.ts";
import { offerJob } from "./offers.ts";
import { CONTACTS, UNITS } from "./repository.ts";

const planOf = inWorker<typeof planImport>(
  new URL("./import-plan.ts", import.meta.url),
  "planImport",
);

export interface Import extends Pick<Rules, "addsUnits" | "required"> {
  buildingId: string;
  actorId: string;
  list: SentList;
  /** Import the valid rows. Otherwise, one invalid row refuses all. */
  partial: boolean;
  /** Write nothing. */
  dryRun: boolean;
}

/**
 * @param answer creates the response within the transaction, so that a repeated request gets the same @throws
 * InvalidInputError, ContactsInvalidError
 */
export function importList<R>(
  store: Store<"residency">,
  { buildingId, list, partial, dryRun, addsUnits, required, actorId }: Import,
  answer: (plan: ImportPlan) => R,
): Promise<R> {
  return store.inTransaction(async (tx) => {
    const rules = { now: tx.now, addsUnits, required };
    const plan = await planOf(list, await houseOf(tx, buildingId), rules);
    if (plan.faults > 0 && !partial && !dryRun)
      throw new ContactsInvalidError(plan.rejected, plan.faults);
    if (!dryRun) await write(tx, plan, { buildingId, actorId });
    return answer(plan);
  });
}

async function houseOf(tx: Tx<"residency">, buildingId: string): Promise<PackedHouse> {
  const all = async <D extends { _id: string }>(name: string) => {
    const found = tx.collection(name).find({ buildingId }, { batchSize: PIECE });
    return pack((await found.toArray()) as D[]);
  };
  return {
    buildingId,
    units: await all<UnitDoc>(UNITS),
    people: await all<ContactDoc>(CONTACTS),
  };
}

async function write(
  tx: Tx<"residency">,
  plan: ImportPlan,
  { buildingId, actorId }: Pick<Import, "buildingId" | "actorId">,
): Promise<void> {
  const { replaced } = plan;
  const units = await put(tx, UNITS, plan.units);
  for await (const ids of inPieces(replaced))
    await tx.collection<ContactDoc>(CONTACTS).deleteMany({ _id: { $in: ids } });
  const people = await put(tx, CONTACTS, plan.people, { vouchedBy: actorId });
  for await (const some of inPieces(units.added))
    for (const unit of some) publishUnitStep(tx, "unit.created", unit, actorId);
  for await (const some of inPieces(units.changed))
    for (const unit of some) publishUnitUpdated(tx, unit, actorId, ["floor", "share"]);
  publishListUpdated(tx, buildingId, actorId, {
    added: people.added.length - replaced.length,
    changed: people.changed.length + replaced.length,
  });
  if (people.added.some(({ email }) => email !== null))
    await tx.schedule(offerJob(buildingId, tx.now));
}

/** @param ofNew fields for the added documents @returns what it has written */
async function put<D extends { _id: string }>(
  tx: Tx<"residency">,
  name: string,
  changes: PackedChanges<D>,
  ofNew: Partial<D> = {},
): Promise<{ added: D[]; changed: D[] }> {
  const collection = tx.collection<D>(name);
  const [added, changed] = [await unpack(changes.added), await unpack(changes.changed)];
  for await (const some of inPieces(added))
    await collection.insertMany(some.map((doc) => ({ ...doc, ...ofNew })));
  for await (const some of inPieces(changed))
    await collection.bulkWrite(
      some.map((doc) => ({
        replaceOne: { filter: { _id: doc._id } as never, replacement: doc as never },
      })),
    );
  return { added, changed };
}

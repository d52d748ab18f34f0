/** Plans and writes an import in one transaction, so that two simultaneous imports can't create a unit twice. */

import type { Call, Store, Tx } from "#backbone";
import { inPieces, PIECE } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import type { Actor } from "#shared/actor";
import { isInstalled } from "#shared/installation/optional-services";
import { pack, unpack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import type { ContactDoc } from "../contacts/contacts.ts";
import { offerJob } from "../contacts/offers.ts";
import { ContactsInvalidError } from "../errors.ts";
import { publishListUpdated, publishUnitStep, publishUnitUpdated } from "../events.ts";
import type { BuildingDoc, ResidencyDoc, UnitDoc } from "../model.ts";
import {
  CONTACTS,
  contacts,
  findManagedBuilding,
  RESIDENCIES,
  residencies,
  UNITS,
} from "../repository.ts";
import { changeStay } from "../residencies/change-stay.ts";
import { accountsOf } from "../residencies/claimants.ts";
import type {
  ImportPlan,
  PackedChanges,
  PackedHouse,
  planImport,
  SentList,
} from "./import-plan.ts";
import type { Rules } from "./list-plan.ts";

const planOf = inWorker<typeof planImport>(
  new URL("./import-plan.ts", import.meta.url),
  "planImport",
);

interface Caller {
  store: Store<"residency">;
  call: Call;
  registry: Registry;
  actor: Actor & { userId: string };
}

interface Import extends SentList {
  /** Of the building. */
  id: string;
  partial?: boolean;
  dryRun?: boolean;
}

type Answer = ImportPlan["told"] & {
  dryRun: boolean;
  units: ImportPlan["units"]["counts"];
  people: ImportPlan["people"]["counts"];
  residenciesChanged: number;
  areas: number;
};

const joinedIn = (buildingId: string) => ({
  buildingId,
  status: { $in: ["verified" as const, "upcoming" as const] },
});

/**
 * @param answer creates the response within the transaction, so that a repeated request gets the same
 * @throws InvalidInputError, ContactsInvalidError
 */
export async function importList<R>(
  { store, call, registry, actor }: Caller,
  { id, partial = false, dryRun = false, ...list }: Import,
  kind: Pick<Rules, "addsUnits" | "required">,
  answer: (all: Answer) => R,
): Promise<R> {
  const building = await findManagedBuilding(store.db, id, actor);
  const { _id: buildingId } = building;
  const userIds = await residencies(store.db).distinct("userId", joinedIn(buildingId));
  const accounts = await accountsOf(call, userIds);
  const hasBilling = isInstalled(registry, "billing");
  return store.inTransaction(async (tx) => {
    const house = await houseOf(tx, building, accounts);
    const plan = await planOf(list, house, { ...kind, now: tx.now, partial, hasBilling });
    if (plan.faults > 0 && !partial && !dryRun)
      throw new ContactsInvalidError(plan.told.rejected, plan.faults, plan.told.table);
    if (!dryRun) await write(tx, plan, buildingId, actor.userId, list.validFrom ?? null);
    return answer({
      dryRun,
      units: plan.units.counts,
      people: plan.people.counts,
      residenciesChanged: plan.stays.length,
      areas: plan.areas.length,
      ...plan.told,
    });
  });
}

async function houseOf(
  tx: Tx<"residency">,
  { _id: buildingId, timeZone }: BuildingDoc,
  accounts: Awaited<ReturnType<typeof accountsOf>>,
): Promise<PackedHouse> {
  const all = async <D>(name: string, filter: object = { buildingId }) =>
    (await tx.collection(name).find(filter, { batchSize: PIECE }).toArray()) as D[];
  const joined = await all<ResidencyDoc>(RESIDENCIES, joinedIn(buildingId));
  return {
    buildingId,
    timeZone,
    units: await pack(await all<UnitDoc>(UNITS)),
    people: await pack(await all<ContactDoc>(CONTACTS)),
    joined: await pack(
      joined.map((one) => ({ ...one, account: accounts.get(one.userId) })),
    ),
  };
}

async function write(
  tx: Tx<"residency">,
  plan: ImportPlan,
  buildingId: string,
  actorId: string,
  from: string | null,
): Promise<void> {
  const { replaced } = plan;
  const units = await put(tx, UNITS, plan.units);
  for await (const ids of inPieces(replaced))
    await contacts(tx).deleteMany({ _id: { $in: ids } });
  const people = await put(tx, CONTACTS, plan.people, { vouchedBy: actorId });
  for await (const some of inPieces(units.added))
    for (const unit of some) publishUnitStep(tx, "unit.created", unit, actorId);
  for await (const some of inPieces(units.changed))
    for (const unit of some)
      publishUnitUpdated(tx, unit, actorId, ["floor", "share", "staircase"]);
  for await (const some of inPieces(plan.areas))
    tx.publish("unit_areas.imported", { buildingId, units: [...some], from });
  for (const { residencyId, changes } of plan.stays) {
    const old = await residencies(tx).findOne({ _id: residencyId });
    if (old) await changeStay(tx, old, changes, actorId);
  }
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

/**
 * Imports a building's units and people. Planning and writing happen in one transaction, so that two concurrent imports
 * can't create the same unit twice.
 */

import type { Call, Store, Tx } from "#backbone";
import { CHUNK_SIZE, inChunks } from "#backbone/basics";
import type { Registry } from "#backbone/contracts";
import type { Actor } from "#shared/actor";
import { isInstalled } from "#shared/installation/optional-services";
import { packList, unpackList } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import type { ContactDoc } from "../contacts/contacts.ts";
import { buildOfferJob } from "../contacts/offers.ts";
import { ContactsInvalidError, ImportUnclearError } from "../errors.ts";
import {
  publishContactListUpdated,
  publishUnitEvent,
  publishUnitUpdated,
} from "../events.ts";
import { askAboutHouseholds } from "../leaving/household.ts";
import type { BuildingDoc, ResidencyDoc, UnitDoc } from "../model.ts";
import {
  CONTACTS,
  contacts,
  findManagedBuilding,
  RESIDENCIES,
  residencies,
  UNITS,
} from "../repository.ts";
import { applyLastDay, changeStay } from "../residencies/change-stay.ts";
import { loadAccounts } from "../residencies/claimants.ts";
import { loadFormerPeople } from "../residencies/former-people.ts";
import { JOINED_STATUS_FILTER } from "../residencies/view-person.ts";
import { dismissQuestion } from "../sales/questions.ts";
import type {
  ImportInput,
  ImportPlan,
  PackedBuilding,
  PackedChanges,
  planImport,
} from "./import-plan.ts";
import type { PlanOptions } from "./list-plan.ts";
import type { StayPlan } from "./list-stays.ts";

const planInWorker = inWorker<typeof planImport>(
  new URL("./import-plan.ts", import.meta.url),
  "planImport",
);

interface Caller {
  store: Store<"residency">;
  call: Call;
  registry: Registry;
  actor: Actor & { userId: string };
}

interface ImportRequest extends ImportInput {
  /** The building's id. */
  id: string;
  partial?: boolean;
  dryRun?: boolean;
}

type ImportResult = ImportPlan["told"] & {
  dryRun: boolean;
  units: ImportPlan["units"]["counts"];
  people: ImportPlan["people"]["counts"];
  residenciesChanged: number;
  areas: number;
};

/**
 * Imports a list of units and people, or only reports the changes if `dryRun` is set.
 * @param buildResponse turns the result into the API response. It runs inside the transaction, so that the response is
 * stored and can be returned again if the client retries the request.
 * @throws InvalidInputError, ContactsInvalidError, ImportUnclearError
 */
export async function importList<R>(
  { store, call, registry, actor }: Caller,
  { id, partial = false, dryRun = false, ...list }: ImportRequest,
  kind: Pick<PlanOptions, "addsUnits" | "required">,
  buildResponse: (result: ImportResult) => R,
): Promise<R> {
  const building = await findManagedBuilding(store.db, id, actor);
  const { _id: buildingId } = building;
  const userIds = await residencies(store.db).distinct("userId", {
    buildingId,
    method: { $ne: null },
  });
  const accounts = await loadAccounts(call, userIds);
  const hasBilling = isInstalled(registry, "billing");
  return store.inTransaction(async (tx) => {
    const packedBuilding = await loadPackedBuilding(tx, building, accounts);
    const plan = await planInWorker(list, packedBuilding, {
      ...kind,
      now: tx.now,
      partial,
      hasBilling,
    });
    if (plan.faults > 0 && !partial && !dryRun)
      throw new ContactsInvalidError(plan.told.rejected, plan.faults, plan.told.table);
    if (plan.told.warnings && !dryRun) throw new ImportUnclearError(plan.told.warnings);
    if (!dryRun)
      await applyPlan(tx, plan, buildingId, actor.userId, list.validFrom ?? null);
    return buildResponse({
      dryRun,
      units: plan.units.counts,
      people: plan.people.counts,
      residenciesChanged: plan.stays.length,
      areas: plan.areas.length,
      ...plan.told,
    });
  });
}

async function loadPackedBuilding(
  tx: Tx<"residency">,
  building: BuildingDoc,
  accounts: Awaited<ReturnType<typeof loadAccounts>>,
): Promise<PackedBuilding> {
  const { _id: buildingId, timeZone } = building;
  const loadAll = async <D>(name: string, filter: object = { buildingId }) =>
    (await tx.collection(name).find(filter, { batchSize: CHUNK_SIZE }).toArray()) as D[];
  const joinedResidencies = await loadAll<ResidencyDoc>(RESIDENCIES, {
    buildingId,
    status: JOINED_STATUS_FILTER,
  });
  return {
    buildingId,
    timeZone,
    units: await packList(await loadAll<UnitDoc>(UNITS)),
    former: await packList(await loadFormerPeople(tx, { building, accounts }, tx.now)),
    people: await packList(await loadAll<ContactDoc>(CONTACTS)),
    joined: await packList(
      joinedResidencies.map((residency) => ({
        ...residency,
        account: accounts.get(residency.userId),
      })),
    ),
  };
}

async function applyPlan(
  tx: Tx<"residency">,
  plan: ImportPlan,
  buildingId: string,
  actorId: string,
  from: string | null,
): Promise<void> {
  const { replaced: replacedContactIds } = plan;
  const units = await writeChanges(tx, UNITS, plan.units);
  for await (const ids of inChunks(replacedContactIds))
    await contacts(tx).deleteMany({ _id: { $in: ids } });
  const people = await writeChanges(tx, CONTACTS, plan.people, { vouchedBy: actorId });
  for await (const batch of inChunks(units.added))
    for (const unit of batch) publishUnitEvent(tx, "unit.created", unit, actorId);
  for await (const batch of inChunks(units.changed))
    for (const unit of batch)
      publishUnitUpdated(tx, unit, actorId, ["floor", "share", "staircase"]);
  for await (const batch of inChunks(plan.areas))
    tx.publish("unit_areas.imported", { buildingId, units: [...batch], from });
  for await (const leavers of inChunks(plan.leavers))
    await askAboutHouseholds(tx, buildingId, leavers);
  for (const stay of plan.stays) await applyStayPlan(tx, stay, actorId);
  for (const owner of plan.jointOwners) await dismissQuestion(tx, "later_owner", owner);
  publishContactListUpdated(tx, buildingId, actorId, {
    added: people.added.length - replacedContactIds.length,
    changed: people.changed.length + replacedContactIds.length,
  });
  if (people.added.some(({ email }) => email !== null))
    await tx.schedule(buildOfferJob(buildingId, tx.now));
}

async function applyStayPlan(
  tx: Tx<"residency">,
  { residencyId, changes, lastDay }: StayPlan,
  actorId: string,
): Promise<void> {
  const old = await residencies(tx).findOne({ _id: residencyId });
  if (old && lastDay) await applyLastDay(tx, old, lastDay, actorId);
  else if (old) await changeStay(tx, old, changes, actorId);
}

/**
 * Inserts the added documents and replaces the changed ones, in batches. Returns both lists, unpacked.
 * @param newDocFields further fields to set on each inserted document
 */
async function writeChanges<D extends { _id: string }>(
  tx: Tx<"residency">,
  name: string,
  changes: PackedChanges<D>,
  newDocFields: Partial<D> = {},
): Promise<{ added: D[]; changed: D[] }> {
  const collection = tx.collection<D>(name);
  const [added, changed] = [
    await unpackList(changes.added),
    await unpackList(changes.changed),
  ];
  for await (const batch of inChunks(added))
    await collection.insertMany(batch.map((doc) => ({ ...doc, ...newDocFields })));
  for await (const batch of inChunks(changed))
    await collection.bulkWrite(
      batch.map((doc) => ({
        replaceOne: { filter: { _id: doc._id } as never, replacement: doc as never },
      })),
    );
  return { added, changed };
}

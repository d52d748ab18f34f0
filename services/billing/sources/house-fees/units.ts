/** Loads a building's units with the data that their charges depend on. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { createHistory, type History } from "#shared/value-history";
import { accounts } from "../../books/payers/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { dayBefore } from "./calendar.ts";
import { listEnteredHolders } from "./entered-holders.ts";
import type { Holder } from "./holders.ts";
import { type AccountKeys, indexAccounts } from "./identity.ts";
import { loadPastDebts } from "./past-debts.ts";
import type { PlanDoc } from "./plan.ts";
import { feeUnits, plans } from "./repository.ts";
import { getMeasureHistory } from "./save-fee-units.ts";
import type { BillableUnit, FeeHistory } from "./unit-history.ts";
import { determinePayers, needsPastDebts, type UnitRecords } from "./unit-payers.ts";

export interface Occupancy {
  /**
   * Returns all units, including removed ones, sorted by name. Their `holders` are the owners or the tenants, depending
   * on `payer`.
   */
  listUnits(payer: PlanDoc["payer"]): BillableUnit[];
  payerAccounts: readonly AccountKeys[];
}

const nameCollator = new Intl.Collator("en", { numeric: true });

export async function loadOccupancy(
  call: Call,
  db: Db,
  buildingId: string,
  timeZone: string,
): Promise<Occupancy> {
  const [{ units, retiredUnits = [], people }, storedFeeUnits, payerAccounts, firstFee] =
    await Promise.all([
      call("residency.occupancy", { buildingId }),
      feeUnits(db).find({ buildingId }).toArray(),
      accounts(db)
        .find({ buildingId })
        .project<AccountKeys>({ ledgers: 1, recordIds: 1, marks: 1, unitIds: 1 })
        .toArray(),
      invoices(db).findOne(
        {
          buildingId,
          issuedAt: { $gt: new Date(0) },
          runId: { $exists: true },
          period: { $ne: null },
          status: { $ne: "void" },
        },
        { sort: { issuedAt: 1 }, projection: { issuedAt: 1 } },
      ),
    ]);
  const setupEndedAt = firstFee?.issuedAt?.toISOString();
  const toDay = new Intl.DateTimeFormat("sv", { timeZone }).format;
  const withEntryDays = <T>({ first, changes }: History<T>): FeeHistory<T> => ({
    first,
    changes: changes.map((change) => ({
      ...change,
      enteredOn:
        setupEndedAt && change.at > setupEndedAt ? toDay(new Date(change.at)) : "",
    })),
  });
  const retiredIds = new Set(retiredUnits.map(({ id }) => id));
  const peopleByUnit = Map.groupBy(people, ({ unitId }) => unitId);
  const feeUnitById = new Map(storedFeeUnits.map((unit) => [unit._id, unit]));
  const withAccounts = indexAccounts(payerAccounts);
  const peopleByUser = Map.groupBy(people, ({ userId }) => userId);
  const withNames = <H extends Holder>(holder: H): H =>
    holder.payerId === null
      ? holder
      : {
          ...holder,
          knownAs:
            peopleByUser.get(holder.payerId)?.flatMap(({ knownAs = [] }) => knownAs) ??
            [],
        };
  const chargedRelations = new Set(
    storedFeeUnits.some(({ holders }) => holders)
      ? await plans(db).distinct("payer", { buildingId })
      : [],
  );
  const sortedUnits = [...units, ...retiredUnits]
    .toSorted((a, b) => nameCollator.compare(a.name, b.name))
    .map(({ id, inUse = createHistory(true), ...unit }) => {
      const records: UnitRecords = {
        people: peopleByUnit.get(id) ?? [],
        enteredHolders: listEnteredHolders(feeUnitById.get(id))?.map(withNames),
        removedAt: retiredIds.has(id) ? inUse.changes.at(-1)?.at : undefined,
        timeZone,
        chargedRelations,
        withAccountIds: (holder, unitPeople) => withAccounts(holder, id, unitPeople),
      };
      return { id, inUse, ...unit, records };
    });
  const unclearUnitIds = sortedUnits.flatMap(({ id, records }) =>
    needsPastDebts(records) ? id : [],
  );
  const singleUnitAccounts = payerAccounts.flatMap(
    ({ _id, unitIds: [unitId = "", secondUnitId] }) =>
      !secondUnitId && unclearUnitIds.includes(unitId) ? [[_id, unitId] as const] : [],
  );
  const debts = await loadPastDebts(
    db,
    buildingId,
    unclearUnitIds,
    new Map(singleUnitAccounts),
  );
  const unitsByPayer: Record<PlanDoc["payer"], BillableUnit[]> = {
    owner: [],
    tenant: [],
  };
  for (const {
    id,
    name,
    share: listedShare,
    shares = createHistory(listedShare),
    inUse,
    ...details
  } of sortedUnits) {
    const { share = null, area = null } = feeUnitById.get(id) ?? {};
    const { owner, tenant } = determinePayers(details.records, debts.get(id) ?? []);
    const lastChange = inUse.changes.at(-1);
    const unit = {
      unitId: id,
      name,
      ...(details.staircase && { staircase: details.staircase }),
      share,
      listedShare,
      area,
      isRetired: retiredIds.has(id),
      firstDay: inUse.changes[0]?.from ?? null,
      lastDay: lastChange?.from && !lastChange.value ? dayBefore(lastChange.from) : null,
      undoneRemovals: details.undoneRemovals ?? [],
      history: {
        inUse: withEntryDays(inUse),
        listedShare: withEntryDays(shares),
        share: withEntryDays(getMeasureHistory(feeUnitById.get(id), "share")),
        area: withEntryDays(getMeasureHistory(feeUnitById.get(id), "area")),
      },
    };
    unitsByPayer.owner.push({ ...unit, ...owner });
    unitsByPayer.tenant.push({ ...unit, ...tenant });
  }
  return { listUnits: (payer) => unitsByPayer[payer], payerAccounts };
}

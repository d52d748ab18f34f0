/** Loads a building's units with the data that their charges depend on. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type History, unchanged } from "#shared/dated";
import { invoices } from "../invoices/repository.ts";
import { accounts } from "../payers/repository.ts";
import { dayBefore } from "./calendar.ts";
import { listEntered } from "./entered-holders.ts";
import type { Holder } from "./holders.ts";
import { type AccountKeys, indexAccounts } from "./identity.ts";
import { listMeasures } from "./measures.ts";
import { loadPastDebts } from "./past-debts.ts";
import type { PlanDoc } from "./plan.ts";
import { feeUnits, plans } from "./repository.ts";
import type { FeeHistory, UnitFacts } from "./unit-history.ts";
import { findPayers, needsPastDebts, type UnitRecords } from "./unit-payers.ts";

export interface Occupancy {
  /** In the order of their names, also those that were removed. */
  unitsFor(payer: PlanDoc["payer"]): UnitFacts[];
}

const byName = new Intl.Collator("en", { numeric: true });

export async function occupancyOf(
  call: Call,
  db: Db,
  buildingId: string,
  timeZone: string,
): Promise<Occupancy> {
  const [{ units, retiredUnits = [], people }, known, payers, firstFee] =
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
  const setUpUntil = firstFee?.issuedAt?.toISOString();
  const toDay = new Intl.DateTimeFormat("sv", { timeZone }).format;
  const withDays = <T>({ first, changes }: History<T>): FeeHistory<T> => ({
    first,
    changes: changes.map((one) => ({
      ...one,
      enteredOn: setUpUntil && one.at > setUpUntil ? toDay(new Date(one.at)) : "",
    })),
  });
  const retired = new Set(retiredUnits.map(({ id }) => id));
  const byUnit = Map.groupBy(people, ({ unitId }) => unitId);
  const byId = new Map(known.map((unit) => [unit._id, unit]));
  const withAccounts = indexAccounts(payers);
  const byUser = Map.groupBy(people, ({ userId }) => userId);
  const withNames = <H extends Holder>(holder: H): H =>
    holder.payerId === null
      ? holder
      : {
          ...holder,
          knownAs:
            byUser.get(holder.payerId)?.flatMap(({ knownAs = [] }) => knownAs) ?? [],
        };
  const planned = new Set(
    known.some(({ holders }) => holders)
      ? await plans(db).distinct("payer", { buildingId })
      : [],
  );
  const all = [...units, ...retiredUnits]
    .toSorted((a, b) => byName.compare(a.name, b.name))
    .map(({ id, inUse = unchanged(true), ...unit }) => {
      const records: UnitRecords = {
        people: byUnit.get(id) ?? [],
        entered: listEntered(byId.get(id))?.map(withNames),
        removedAt: retired.has(id) ? inUse.changes.at(-1)?.at : undefined,
        timeZone,
        planned,
        identify: (holder, others) => withAccounts(holder, id, others),
      };
      return { id, inUse, ...unit, records };
    });
  const inDoubt = all.flatMap(({ id, records }) => (needsPastDebts(records) ? id : []));
  const soleUnits = payers.flatMap(({ _id, unitIds: [unitId = "", other] }) =>
    !other && inDoubt.includes(unitId) ? [[_id, unitId] as const] : [],
  );
  const debts = await loadPastDebts(db, buildingId, inDoubt, new Map(soleUnits));
  const facts: Record<PlanDoc["payer"], UnitFacts[]> = { owner: [], tenant: [] };
  for (const { id, name, share: part, shares = unchanged(part), inUse, ...more } of all) {
    const { share = null, area = null } = byId.get(id) ?? {};
    const { owner, tenant } = findPayers(more.records, debts.get(id) ?? []);
    const last = inUse.changes.at(-1);
    const unit = {
      unitId: id,
      name,
      share,
      part,
      area,
      isRetired: retired.has(id),
      firstDay: inUse.changes[0]?.from ?? null,
      lastDay: last?.from && !last.value ? dayBefore(last.from) : null,
      undoneRemovals: more.undoneRemovals ?? [],
      history: {
        inUse: withDays(inUse),
        part: withDays(shares),
        share: withDays(listMeasures(byId.get(id), "share")),
        area: withDays(listMeasures(byId.get(id), "area")),
      },
    };
    facts.owner.push({ ...unit, ...owner });
    facts.tenant.push({ ...unit, ...tenant });
  }
  return { unitsFor: (payer) => facts[payer] };
}

/** Loads a building's units with the data that their charges depend on. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type History, unchanged } from "#shared/dated";
import { invoices } from "../invoices/repository.ts";
import { accounts } from "../payers/repository.ts";
import { listEntered } from "./entered-holders.ts";
import { type Holder, holdersOf, jointWith } from "./holders.ts";
import { type AccountKeys, indexAccounts } from "./identity.ts";
import { listMeasures } from "./measures.ts";
import type { PlanDoc } from "./plan.ts";
import { feeUnits } from "./repository.ts";
import type { FeeHistory, UnitFacts } from "./unit-history.ts";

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
        .project<AccountKeys>({ ledgers: 1, recordIds: 1, marks: 1 })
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
  const withNames = (holder: Holder): Holder =>
    holder.payerId === null
      ? holder
      : {
          ...holder,
          knownAs:
            byUser.get(holder.payerId)?.flatMap(({ knownAs = [] }) => knownAs) ?? [],
        };
  const factsFor = (payer: PlanDoc["payer"]): UnitFacts[] =>
    [...units, ...retiredUnits]
      .map(
        ({
          id,
          name,
          share: part,
          shares = unchanged(part),
          inUse = unchanged(true),
        }) => {
          const { share = null, area = null } = byId.get(id) ?? {};
          const set = listEntered(byId.get(id))?.map(withNames);
          const own = byUnit.get(id) ?? [];
          const paying = set ?? holdersOf(own, payer, timeZone);
          const others = set ? [] : jointWith(paying, own, payer, timeZone);
          const identify = (one: Holder) => withAccounts(one, id, [...paying, ...others]);
          const [holders, joint] = [paying.map(identify), others.map(identify)];
          const history = {
            inUse: withDays(inUse),
            part: withDays(shares),
            share: withDays(listMeasures(byId.get(id), "share")),
            area: withDays(listMeasures(byId.get(id), "area")),
          };
          return {
            ...{ unitId: id, name, share, part, area, holders, joint, history },
            ...(payer === "tenant" && { owners: holdersOf(own, "owner", timeZone) }),
            isRetired: retired.has(id),
          };
        },
      )
      .toSorted((a, b) => byName.compare(a.name, b.name));
  const facts: Partial<Record<PlanDoc["payer"], UnitFacts[]>> = {};
  return { unitsFor: (payer) => (facts[payer] ??= factsFor(payer)) };
}

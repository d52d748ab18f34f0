import type { Db } from "mongodb";
import type { Call } from "#backbone";
import type { FieldError } from "#backbone/basics";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { checkPlausibleTerm } from "../../basics/plausible-days.ts";
import { PayerUnknownError } from "../../invoices/errors.ts";
import { checkManages, invoices } from "../../invoices/repository.ts";
import { strangerAmong } from "../../invoices/strangers.ts";
import { checkSoon } from "../check-runs.ts";
import {
  type Entered,
  findTypedOver,
  listEntered,
  toEntered,
  viewEntered,
} from "../entered-holders.ts";
import { HoldersOverlapError, HolderUnknownError, UnitUnknownError } from "../errors.ts";
import { overlap } from "../holders.ts";
import { listNames } from "../identity.ts";
import { saveFeeUnits } from "../measures.ts";
import { type FeeUnitDoc, feeUnits, plans } from "../repository.ts";
import { RELATIONS, warnOfRelation } from "../unit-payers.ts";

/** Payers that are stored already may stay, so that a list can be sent back as it was read. @throws PayerUnknownError */
async function checkPayers(
  { db, call }: { db: Db; call: Call },
  buildingId: string,
  units: ParamsOf<"billing.putFeeUnits">["units"],
): Promise<void> {
  const stored = new Set(await feeUnits(db).distinct("holders.payerId", { buildingId }));
  const named = units.flatMap(({ holders }, unit) =>
    (holders ?? []).flatMap(({ payerId }, holder) =>
      payerId && !stored.has(payerId)
        ? { payerId, path: `/units/${unit}/holders/${holder}/payerId` }
        : [],
    ),
  );
  const stranger = await strangerAmong(
    call,
    buildingId,
    named.map(({ payerId }) => payerId),
  );
  const refused = named.find(({ payerId }) => payerId === stranger);
  if (refused) throw new PayerUnknownError(refused.path);
}

const READ_AS_SALE = {
  code: "PERSON_REPLACED",
  message:
    "is read as a sale or a move, so this payer gets a new account. Say which it is with isSamePerson. To undo the change, first send the earlier name",
};

/** Unless the request says otherwise, another name with a first day after days that were charged is a sale, despite the seller's id. */
async function findBuyers(
  db: Db,
  units: ParamsOf<"billing.putFeeUnits">["units"],
  stored: ReadonlyMap<string, Entered[] | undefined>,
): Promise<Set<object>> {
  const buyers = new Set<object>();
  for (const { unitId, holders } of units)
    for (const one of holders ?? []) {
      const old = findTypedOver(one, stored.get(unitId));
      const fee = { unitId, number: { $ne: null }, "period.from": { $lt: one.from } };
      if (
        old &&
        one.isSamePerson === undefined &&
        (await invoices(db).findOne({ ...fee, "buyer.name": { $in: listNames(old) } }))
      )
        buyers.add(one);
    }
  return buyers;
}

export const putFeeUnits = implement(
  "billing.putFeeUnits",
  async ({ params, actor, store, call, now }) => {
    const { id: buildingId, units, from = null } = params;
    checkManages(actor, buildingId);
    checkPlausibleTerm("", { from }, now);
    const house = await call("residency.occupancy", { buildingId });
    const known = new Set(
      [...house.units, ...(house.retiredUnits ?? [])].map(({ id }) => id),
    );
    const found = await feeUnits(store.db).find({ buildingId }).toArray();
    const stored = new Map(found.map((unit) => [unit._id, listEntered(unit)]));
    const buyers = await findBuyers(store.db, units, stored);
    const planned = new Set(await plans(store.db).distinct("payer", { buildingId }));
    const byUnit = Map.groupBy(house.people, ({ unitId }) => unitId);
    const warnings: FieldError[] = [];
    const changes = units.map(({ unitId, holders, ...rest }, index) => {
      if (!known.has(unitId)) throw new UnitUnknownError(index);
      const toPath = (at: number): string => `/units/${index}/holders/${at}`;
      const inputs = holders?.map((one, at) => {
        const { id, ...buyer } = one;
        const isStored =
          id && stored.get(unitId)?.some(({ recordId }) => recordId === id);
        if (one.isSamePerson && !isStored) throw new HolderUnknownError(toPath(at));
        if (buyers.has(one))
          warnings.push({ path: `${toPath(at)}/name`, ...READ_AS_SALE });
        return buyers.has(one) || one.isSamePerson === false ? buyer : one;
      });
      const whole = inputs && toEntered(inputs, stored.get(unitId));
      for (const [at, holder] of (whole ?? []).entries()) {
        checkPlausibleTerm(toPath(at), holder, now);
        const doubt = warnOfRelation(holder, {
          people: byUnit.get(unitId) ?? [],
          planned,
        });
        if (doubt) warnings.push({ path: `${toPath(at)}/relation`, ...doubt });
      }
      const [day] = RELATIONS.flatMap(
        (payer) =>
          overlap(whole?.filter((one) => (one.relation ?? payer) === payer) ?? []) ?? [],
      );
      if (day) throw new HoldersOverlapError(index, day);
      return {
        unitId,
        ...rest,
        ...(holders !== undefined && { holders: whole ?? null }),
      };
    });
    await checkPayers({ db: store.db, call }, buildingId, units);
    return store.inTransaction(async (tx) => {
      await saveFeeUnits(tx, buildingId, changes, { at: tx.now.toISOString(), from });
      if (changes.some(({ holders }) => holders?.some(({ knownAs }) => knownAs)))
        await checkSoon({ payload: { buildingId } }, tx);
      return { changed: changes.length, ...(warnings.length > 0 && { warnings }) };
    });
  },
);

export const listFeeUnits = implement(
  "billing.listFeeUnits",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    const view = (unit: FeeUnitDoc) => {
      const { _id: unitId, history: _, ...rest } = unit;
      return { unitId, ...rest, holders: listEntered(unit)?.map(viewEntered) ?? null };
    };
    return findPage(feeUnits(store.db), { buildingId: params.id }, params, view);
  },
);

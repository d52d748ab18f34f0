import type { Db } from "mongodb";
import type { Call } from "#backbone";
import type { FieldError } from "#backbone/basics";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { checkPlausibleTerm } from "../../basics/plausible-days.ts";
import { PayerUnknownError } from "../../invoices/errors.ts";
import { checkManages, invoices } from "../../invoices/repository.ts";
import { findUnrelatedUser } from "../../invoices/unrelated-users.ts";
import { scheduleFeeCheck } from "../check-runs.ts";
import {
  type EnteredHolder,
  findOverwrittenHolder,
  listEnteredHolders,
  toEnteredHolders,
  viewEnteredHolder,
} from "../entered-holders.ts";
import { HoldersOverlapError, HolderUnknownError, UnitUnknownError } from "../errors.ts";
import { findOverlapDay } from "../holders.ts";
import { listNames } from "../identity.ts";
import { type FeeUnitDoc, feeUnits, plans } from "../repository.ts";
import { saveFeeUnits } from "../save-fee-units.ts";
import { findRelationWarning, RELATIONS } from "../unit-payers.ts";

/**
 * Checks that each new `payerId` is a user who works in the building, or is a past, present or future resident. Ids
 * that are already stored are not checked, so that a client can always send back an unchanged list of payers.
 * @throws PayerUnknownError
 */
async function checkPayers(
  { db, call }: { db: Db; call: Call },
  buildingId: string,
  units: ParamsOf<"billing.putFeeUnits">["units"],
): Promise<void> {
  const storedPayerIds = new Set(
    await feeUnits(db).distinct("holders.payerId", { buildingId }),
  );
  const newPayers = units.flatMap(({ holders }, unitIndex) =>
    (holders ?? []).flatMap(({ payerId }, holderIndex) =>
      payerId && !storedPayerIds.has(payerId)
        ? { payerId, path: `/units/${unitIndex}/holders/${holderIndex}/payerId` }
        : [],
    ),
  );
  const unrelatedUserId = await findUnrelatedUser(
    call,
    buildingId,
    newPayers.map(({ payerId }) => payerId),
  );
  const rejectedPayer = newPayers.find(({ payerId }) => payerId === unrelatedUserId);
  if (rejectedPayer) throw new PayerUnknownError(rejectedPayer.path);
}

const ASSUMED_SALE_WARNING = {
  code: "PERSON_REPLACED",
  message:
    "is read as a sale or a move, so this payer gets a new account. Say which it is with isSamePerson. To undo the change, first send the earlier name",
};

/**
 * Returns the submitted payers that are assumed to have bought a unit, because the request overwrites the previous
 * payer's entry with another name and a later first day. If the previous name was never invoiced for earlier days, the
 * change counts as a corrected name instead. Entries that set `isSamePerson` need no such guess, and are skipped.
 */
async function findBuyers(
  db: Db,
  units: ParamsOf<"billing.putFeeUnits">["units"],
  storedHolders: ReadonlyMap<string, EnteredHolder[] | undefined>,
): Promise<Set<object>> {
  const buyers = new Set<object>();
  for (const { unitId, holders } of units)
    for (const input of holders ?? []) {
      const previousHolder = findOverwrittenHolder(input, storedHolders.get(unitId));
      const earlierFeeFilter = {
        unitId,
        number: { $ne: null },
        "period.from": { $lt: input.from },
      };
      if (
        previousHolder &&
        input.isSamePerson === undefined &&
        (await invoices(db).findOne({
          ...earlierFeeFilter,
          "buyer.name": { $in: listNames(previousHolder) },
        }))
      )
        buyers.add(input);
    }
  return buyers;
}

export const putFeeUnits = implement(
  "billing.putFeeUnits",
  async ({ params, actor, store, call, now }) => {
    const { id: buildingId, units, from = null } = params;
    checkManages(actor, buildingId);
    checkPlausibleTerm("", { from }, now);
    const occupancy = await call("residency.occupancy", { buildingId });
    const unitIds = new Set(
      [...occupancy.units, ...(occupancy.retiredUnits ?? [])].map(({ id }) => id),
    );
    const storedUnits = await feeUnits(store.db).find({ buildingId }).toArray();
    const storedHolders = new Map(
      storedUnits.map((unit) => [unit._id, listEnteredHolders(unit)]),
    );
    const buyers = await findBuyers(store.db, units, storedHolders);
    const chargedRelations = new Set(
      await plans(store.db).distinct("payer", { buildingId }),
    );
    const peopleByUnit = Map.groupBy(occupancy.people, ({ unitId }) => unitId);
    const warnings: FieldError[] = [];
    const changes = units.map(({ unitId, holders, ...fields }, index) => {
      if (!unitIds.has(unitId)) throw new UnitUnknownError(index);
      const toPath = (holderIndex: number): string =>
        `/units/${index}/holders/${holderIndex}`;
      const inputs = holders?.map((input, holderIndex) => {
        const { id, ...buyer } = input;
        const isStored =
          id && storedHolders.get(unitId)?.some(({ recordId }) => recordId === id);
        if (input.isSamePerson && !isStored)
          throw new HolderUnknownError(toPath(holderIndex));
        if (buyers.has(input))
          warnings.push({ path: `${toPath(holderIndex)}/name`, ...ASSUMED_SALE_WARNING });
        return buyers.has(input) || input.isSamePerson === false ? buyer : input;
      });
      const enteredHolders =
        inputs && toEnteredHolders(inputs, storedHolders.get(unitId));
      for (const [holderIndex, holder] of (enteredHolders ?? []).entries()) {
        checkPlausibleTerm(toPath(holderIndex), holder, now);
        const warning = findRelationWarning(holder, {
          people: peopleByUnit.get(unitId) ?? [],
          chargedRelations,
        });
        if (warning)
          warnings.push({ path: `${toPath(holderIndex)}/relation`, ...warning });
      }
      const [overlapDay] = RELATIONS.flatMap(
        (payer) =>
          findOverlapDay(
            enteredHolders?.filter((holder) => (holder.relation ?? payer) === payer) ??
              [],
          ) ?? [],
      );
      if (overlapDay) throw new HoldersOverlapError(index, overlapDay);
      return {
        unitId,
        ...fields,
        ...(holders !== undefined && { holders: enteredHolders ?? null }),
      };
    });
    await checkPayers({ db: store.db, call }, buildingId, units);
    return store.inTransaction(async (tx) => {
      await saveFeeUnits(tx, buildingId, changes, { at: tx.now.toISOString(), from });
      if (changes.some(({ holders }) => holders?.some(({ knownAs }) => knownAs)))
        await scheduleFeeCheck({ payload: { buildingId } }, tx);
      return { changed: changes.length, ...(warnings.length > 0 && { warnings }) };
    });
  },
);

export const listFeeUnits = implement(
  "billing.listFeeUnits",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    const view = (unit: FeeUnitDoc) => {
      const { _id: unitId, history: _, ...fields } = unit;
      return {
        unitId,
        ...fields,
        holders: listEnteredHolders(unit)?.map(viewEnteredHolder) ?? null,
      };
    };
    return findPage(feeUnits(store.db), { buildingId: params.id }, params, view);
  },
);

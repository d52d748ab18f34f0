import type { Db } from "mongodb";
import type { Call } from "#backbone";
import type { FieldError } from "#backbone/basics";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { nameKey } from "#shared/text/name-key";
import { accounts } from "../../../books/payers/repository.ts";
import { checkPlausibleTerm } from "../../../documents/basics/plausible-days.ts";
import { PayerUnknownError } from "../../../documents/invoices/errors.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { findUnrelatedUser } from "../../../documents/invoices/unrelated-users.ts";
import { scheduleFeeCheck } from "../check-runs.ts";
import {
  type EnteredHolder,
  findOverwrittenHolder,
  listEnteredHolders,
  listSharedDetails,
  toEnteredHolders,
  viewEnteredHolder,
} from "../entered-holders.ts";
import {
  HoldersOverlapError,
  HolderUnclearError,
  HolderUnknownError,
  RelationUnclearError,
  UnitUnknownError,
} from "../errors.ts";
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

/**
 * Checks that a payer who gets another name and a later first day says whether that is a sale or a correction. It makes
 * no difference if the earlier name has no payer account, and passes on neither its e-mail address nor its user.
 * @throws HolderUnclearError, HolderUnknownError
 */
async function checkSuccessors(
  db: Db,
  { unitId, holders }: ParamsOf<"billing.putFeeUnits">["units"][number],
  unitIndex: number,
  storedHolders: readonly EnteredHolder[] = [],
): Promise<void> {
  for (const [index, input] of (holders ?? []).entries()) {
    const { id, isSamePerson } = input;
    const path = `/units/${unitIndex}/holders/${index}`;
    if (isSamePerson && !storedHolders.some(({ recordId }) => id && recordId === id))
      throw new HolderUnknownError(path);
    const previous = findOverwrittenHolder(input, storedHolders);
    // If the request still lists the earlier name, the new one is somebody else.
    const isStillListed = holders?.some(({ name }) => name && name === previous?.name);
    if (!previous || isSamePerson !== undefined || isStillListed) continue;
    const $or = [
      { recordIds: id ?? "" },
      { names: { $in: listNames(previous).map(nameKey) } },
    ];
    if (
      listSharedDetails(input, previous).length > 0 ||
      (await accounts(db).findOne({ unitIds: unitId, $or }))
    )
      throw new HolderUnclearError(path);
  }
}

function checkRelations(
  holders: readonly EnteredHolder[] | null | undefined,
  chargedRelations: ReadonlySet<string>,
  toPath: (holderIndex: number) => string,
): void {
  const index = holders?.findIndex(({ relation }) => !relation) ?? -1;
  if (index >= 0 && chargedRelations.size > 1)
    throw new RelationUnclearError(toPath(index));
}

function checkNoOverlap(holders: readonly EnteredHolder[], unitIndex: number): void {
  const [overlapDay] = RELATIONS.flatMap(
    (payer) =>
      findOverlapDay(holders.filter((holder) => (holder.relation ?? payer) === payer)) ??
      [],
  );
  if (overlapDay) throw new HoldersOverlapError(unitIndex, overlapDay);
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
    for (const [index, unit] of units.entries())
      await checkSuccessors(store.db, unit, index, storedHolders.get(unit.unitId));
    const chargedRelations = new Set(
      await plans(store.db).distinct("payer", { buildingId }),
    );
    const peopleByUnit = Map.groupBy(occupancy.people, ({ unitId }) => unitId);
    const warnings: FieldError[] = [];
    const changes = units.map(({ unitId, holders, ...fields }, index) => {
      if (!unitIds.has(unitId)) throw new UnitUnknownError(index);
      const toPath = (holderIndex: number): string =>
        `/units/${index}/holders/${holderIndex}`;
      const enteredHolders =
        holders && toEnteredHolders(holders, storedHolders.get(unitId));
      checkRelations(enteredHolders, chargedRelations, toPath);
      for (const [holderIndex, holder] of (enteredHolders ?? []).entries()) {
        checkPlausibleTerm(toPath(holderIndex), holder, now);
        const warning = findRelationWarning(holder, {
          people: peopleByUnit.get(unitId) ?? [],
          chargedRelations,
        });
        if (warning)
          warnings.push({ path: `${toPath(holderIndex)}/relation`, ...warning });
      }
      checkNoOverlap(enteredHolders ?? [], index);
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

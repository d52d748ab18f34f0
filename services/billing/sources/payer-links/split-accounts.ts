/**
 * Finds payers who probably have two payer accounts. Data of releases up to 1.3.0 can have a second account from a
 * corrected name, a joint owner's corrected address, or two simultaneous requests.
 */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import { nameKey } from "#shared/text/name-key";
import type { AccountDoc } from "../../books/payers/account.ts";
import { items } from "../../books/payers/repository.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { listHolderDays } from "../house-fees/holders.ts";
import { hasNoLogin, listNames } from "../house-fees/identity.ts";
import { plans, runs } from "../house-fees/repository.ts";
import { RELATIONS } from "../house-fees/unit-payers.ts";
import type { Occupancy } from "../house-fees/units.ts";
import type { SplitSchema } from "./contract.ts";

/**
 * Returns the first day for which an account was charged a unit's fee, or else the day of its opening balance. `payer`
 * says whether the fee was charged to the owner or the tenant.
 */
async function findFirstDebt(db: Db, accountId: string, unitId: string) {
  const fee = await invoices(db).findOne(
    { unitId, accountId, period: { $ne: null }, number: { $ne: null } },
    { sort: { _id: 1 }, projection: { period: 1, runId: 1 } },
  );
  const run = fee?.runId ? await runs(db).findOne({ _id: fee.runId }) : null;
  const plan = run && (await plans(db).findOne({ _id: run.planId }));
  const day =
    fee?.period?.from ?? (await items(db).findOne({ accountId, kind: "opening" }))?.day;
  return { day, payer: plan?.payer ?? "owner" };
}

/**
 * Returns the person who, according to the current records, pays for the unit on the first day that this account was
 * charged for.
 */
async function findFirstPayer(
  db: Db,
  { _id: accountId, recordIds = [] }: AccountDoc,
  unitId: string,
  { listUnits }: Occupancy,
) {
  const { day, payer } = await findFirstDebt(db, accountId, unitId);
  const unit = listUnits(payer).find((candidate) => candidate.unitId === unitId);
  if (!unit || !day) return undefined;
  // If the account belongs to a joint owner or tenant with their own contact record, it is another person's account and
  // not a duplicate.
  if (unit.joint?.some(({ recordId = "" }) => recordIds.includes(recordId)))
    return undefined;
  const [payerDays] = listHolderDays(unit.holders, { from: day, to: day });
  return payerDays && { unit, holder: payerDays.holder };
}

/**
 * Lists the payer accounts that may be duplicates, for a manager to merge. There are two cases. One of a unit's payers
 * may have a second account. Or an account belongs to none of the unit's payers, although the records name a payer for
 * the first day that it was charged for.
 * @param namedAccounts the building's accounts that were created for a name instead of a user
 */
export async function findSplitAccounts(
  db: Db,
  namedAccounts: readonly AccountDoc[],
  occupancy: Occupancy,
): Promise<Static<typeof SplitSchema>[]> {
  const accountAssignments = RELATIONS.flatMap(occupancy.listUnits).flatMap((unit) =>
    unit.holders.flatMap((holder) =>
      (holder.accountIds ?? []).map((id, index) => ({
        id,
        unit,
        holder,
        isSecond: index > 0 && hasNoLogin(holder),
      })),
    ),
  );
  const byAccount = Map.groupBy(accountAssignments, ({ id }) => id);
  const splitAccounts: Static<typeof SplitSchema>[] = [];
  for (const account of namedAccounts) {
    const { _id: accountId, name: accountName, unitIds, isSeparate, payerId } = account;
    const [firstUnitId] = unitIds;
    const ownAssignments = byAccount.get(accountId) ?? [];
    const isInUse = ownAssignments.some(({ isSecond }) => !isSecond);
    if (!firstUnitId || isSeparate || payerId !== null || isInUse) continue;
    const { unit, holder } =
      ownAssignments[0] ??
      (await findFirstPayer(db, account, firstUnitId, occupancy)) ??
      {};
    const name = holder && listNames(holder)[0];
    if (!unit || !name) continue;
    // Skip the account if the payer is a user with the same name, because that case is listed as a suggested link
    // instead.
    const isNamesake = listNames(holder).some((holderName) =>
      account.names.includes(nameKey(holderName)),
    );
    if (holder.payerId && isNamesake) continue;
    const intoId = holder.accountIds?.[0] ?? null;
    splitAccounts.push({
      accountId,
      accountName,
      unitId: unit.unitId,
      unitName: unit.name,
      name,
      payerId: holder.payerId,
      intoId,
    });
  }
  return splitAccounts;
}

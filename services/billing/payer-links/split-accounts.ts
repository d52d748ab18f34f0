/** Up to release 1.2.0, correcting a name or a joint owner's address opened a second account. Up to 1.3.0, so could two simultaneous requests. */
import type { Db } from "mongodb";
import type { Static } from "typebox";
import { nameKey } from "#shared/text/name-key";
import { within } from "../house-fees/holders.ts";
import { hasNoLogin, listNames } from "../house-fees/identity.ts";
import { plans, runs } from "../house-fees/repository.ts";
import { RELATIONS } from "../house-fees/unit-payers.ts";
import type { Occupancy } from "../house-fees/units.ts";
import { invoices } from "../invoices/repository.ts";
import type { AccountDoc } from "../payers/account.ts";
import { items } from "../payers/repository.ts";
import type { SplitSchema } from "./contract.ts";

/** The first day for which an account was charged for a flat, or else that of its opening balance, and as whom. */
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

/** Whoever pays for the account's first day by now. */
async function findFirstPayer(
  db: Db,
  { _id: accountId, recordIds = [] }: AccountDoc,
  unitId: string,
  { unitsFor }: Occupancy,
) {
  const { day, payer } = await findFirstDebt(db, accountId, unitId);
  const unit = unitsFor(payer).find((one) => one.unitId === unitId);
  if (!unit || !day) return undefined;
  // A joint owner or tenant who was charged under their own record is somebody else.
  if (unit.joint?.some(({ recordId = "" }) => recordIds.includes(recordId)))
    return undefined;
  const [found] = within(unit.holders, { from: day, to: day });
  return found && { unit, holder: found.holder };
}

/**
 * An account is in doubt if it is a payer's second one. So it is if none of a flat's payers has it, although somebody
 * else now pays for its first day.
 * @param named the building's accounts that were opened by name
 */
export async function findSplitAccounts(
  db: Db,
  named: readonly AccountDoc[],
  occupancy: Occupancy,
): Promise<Static<typeof SplitSchema>[]> {
  const held = RELATIONS.flatMap(occupancy.unitsFor).flatMap((unit) =>
    unit.holders.flatMap((holder) =>
      (holder.accountIds ?? []).map((id, at) => ({
        id,
        unit,
        holder,
        isSecond: at > 0 && hasNoLogin(holder),
      })),
    ),
  );
  const byAccount = Map.groupBy(held, ({ id }) => id);
  const found: Static<typeof SplitSchema>[] = [];
  for (const account of named) {
    const { _id: accountId, name: accountName, unitIds, isSeparate, payerId } = account;
    const [firstUnitId] = unitIds;
    const own = byAccount.get(accountId) ?? [];
    const isInUse = own.some(({ isSecond }) => !isSecond);
    if (!firstUnitId || isSeparate || payerId !== null || isInUse) continue;
    const { unit, holder } =
      own[0] ?? (await findFirstPayer(db, account, firstUnitId, occupancy)) ?? {};
    const name = holder && listNames(holder)[0];
    if (!unit || !name) continue;
    // A login with the account's name is among the links that wait for a decision.
    const isNamesake = listNames(holder).some((one) =>
      account.names.includes(nameKey(one)),
    );
    if (holder.payerId && isNamesake) continue;
    const intoId = holder.accountIds?.[0] ?? null;
    found.push({
      accountId,
      accountName,
      unitId: unit.unitId,
      unitName: unit.name,
      name,
      payerId: holder.payerId,
      intoId,
    });
  }
  return found;
}

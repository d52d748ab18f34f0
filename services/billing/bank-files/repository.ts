import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { WithdrawalRunningError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";

export const TRANSFERS = "transfers";
export const statements = declareCollection<StatementDoc>("statements");
export const transfers = declareCollection<TransferDoc>(TRANSFERS);

const DOUBTFUL = { "doubt.reason": { $gt: "" } };

export const filterTransfers = ({
  status,
  direction = "in",
  doubtful,
}: {
  doubtful?: boolean;
  status?: TransferDoc["status"];
  direction?: "in" | "out" | "both";
}): Filter<TransferDoc> => ({
  ...(status !== undefined && { status }),
  ...(doubtful && DOUBTFUL),
  ...(direction !== "both" && { amount: direction === "in" ? { $gt: 0 } : { $lt: 0 } }),
});

export const bankAccounts = declareCollection<BankAccountDoc>("bank_accounts");

/** The balance at the start of the account's first day. */
export interface BankOpening {
  day: string;
  amount: number;
  currency: string;
}

/** `_id` is the building's id. */
export interface BankAccountDoc {
  _id: string;
  turns: number;
  opening?: BankOpening;
}

/**
 * Imports, withdrawals and closes each decide by what the others have stored. All write this document, so that one of
 * two concurrent transactions runs again.
 * @throws WithdrawalRunningError
 */
export async function lockBankAccount(
  tx: Tx<"billing">,
  buildingId: string,
): Promise<BankAccountDoc | null> {
  if (await statements(tx).findOne({ buildingId, "withdrawal.isDone": false }))
    throw new WithdrawalRunningError();
  return bankAccounts(tx).findOneAndUpdate(
    { _id: buildingId },
    { $inc: { turns: 1 } },
    { upsert: true },
  );
}

export async function ensureStatementIndexes(db: Db): Promise<void> {
  await Promise.all([
    statements(db).createIndexes([
      { key: { buildingId: 1, sha256: 1 }, unique: true },
      { key: { buildingId: 1, _id: -1 } },
    ]),
    transfers(db).createIndexes([
      { key: { buildingId: 1, key: 1 }, unique: true },
      { key: { buildingId: 1, day: 1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, status: 1, _id: -1 } },
      { key: { statementId: 1, status: 1, _id: 1 } },
      { key: { buildingId: 1, amount: 1, day: 1 } },
      { key: { buildingId: 1, _id: -1, amount: 1 }, partialFilterExpression: DOUBTFUL },
      { key: { confirms: 1 }, partialFilterExpression: { confirms: { $gt: "" } } },
    ]),
  ]);
}

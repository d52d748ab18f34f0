import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { WithdrawalRunningError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";

export const TRANSFERS = "transfers";
export const statements = declareCollection<StatementDoc>("statements");
export const transfers = declareCollection<TransferDoc>(TRANSFERS);

const HAS_DOUBT = { "doubt.reason": { $gt: "" } };

export const buildTransferFilter = ({
  status,
  direction = "in",
  doubtful,
}: {
  doubtful?: boolean;
  status?: TransferDoc["status"];
  direction?: "in" | "out" | "both";
}): Filter<TransferDoc> => ({
  ...(status !== undefined && { status }),
  ...(doubtful && HAS_DOUBT),
  ...(direction !== "both" && { amount: direction === "in" ? { $gt: 0 } : { $lt: 0 } }),
});

export const bankAccounts = declareCollection<BankAccountDoc>("bank_accounts");

/** The opening balance of a bank account: its balance at the start of the first day for which the books are kept. */
export interface BankOpening {
  day: string;
  amount: number;
  currency: string;
}

/** A building's bank account. `_id` is the building's id. */
export interface BankAccountDoc {
  _id: string;
  /** A counter that transactions increment in order to lock this document. */
  turns: number;
  opening?: BankOpening;
}

/**
 * Locks a building's bank account for this transaction, and returns its document as it was before. Importing or
 * withdrawing a statement, setting the opening balance and closing an accounting period must not run concurrently. Each
 * therefore increments the counter `turns`, so one of two concurrent transactions gets a write conflict and is retried.
 * @throws WithdrawalRunningError if a statement is still being withdrawn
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
      { key: { buildingId: 1, _id: -1, amount: 1 }, partialFilterExpression: HAS_DOUBT },
      { key: { confirms: 1 }, partialFilterExpression: { confirms: { $gt: "" } } },
    ]),
  ]);
}

import type { Db } from "mongodb";
import type { StatementDoc, TransferDoc } from "./model.ts";

export const STATEMENTS = "statements";
export const TRANSFERS = "transfers";
export const statements = (db: Db) => db.collection<StatementDoc>(STATEMENTS);
export const transfers = (db: Db) => db.collection<TransferDoc>(TRANSFERS);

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
      { key: { key: 1 } },
      { key: { confirms: 1 }, partialFilterExpression: { confirms: { $gt: "" } } },
    ]),
  ]);
}

/**
 * Finds the days on which two overlapping bank files can be compared entry by entry. A file may begin or end in the
 * middle of a day, and then has only some of that day's entries.
 */
import type { Tx } from "#backbone";
import type { BankDay } from "./chain.ts";
import type { TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

const dropFirstAndLast = (days: readonly string[]): string[] =>
  [...new Set(days)].sort().slice(1, -1);

/**
 * Returns the days on which the new file's entries must include all stored entries, or the other way round. That is so
 * if either file covers the whole day (it also has earlier and later days), or if both files begin the day with the
 * same balance.
 * @param fileTransfers the transfers of the new file
 * @param storedTransfers the stored transfers on the days of the new file
 */
export async function findCompleteDays(
  tx: Tx<"billing">,
  fileTransfers: readonly TransferDoc[],
  bankDays: readonly BankDay[],
  storedTransfers: readonly TransferDoc[],
): Promise<Set<string>> {
  if (storedTransfers.length === 0) return new Set();
  const statementIds = {
    $in: [...new Set(storedTransfers.map(({ statementId }) => statementId))],
  };
  const daysByStatement = await transfers(tx.db)
    .aggregate<{ days: string[] }>(
      [
        { $match: { statementId: statementIds } },
        { $group: { _id: "$statementId", days: { $addToSet: "$day" } } },
      ],
      { session: tx.session },
    )
    .toArray();
  const storedStatements = await statements(tx)
    .find({ _id: statementIds }, { projection: { bankDays: 1 } })
    .toArray();
  const openingBalanceByDay = new Map(bankDays.map(({ day, opening }) => [day, opening]));
  return new Set([
    ...dropFirstAndLast(fileTransfers.map(({ day }) => day)),
    ...daysByStatement.flatMap(({ days }) => dropFirstAndLast(days)),
    ...storedStatements
      .flatMap((statement) => statement.bankDays ?? [])
      .filter(
        ({ day, opening, closing }) =>
          opening === openingBalanceByDay.get(day) && opening !== closing,
      )
      .map(({ day }) => day),
  ]);
}

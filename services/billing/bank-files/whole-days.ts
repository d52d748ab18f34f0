/** A file may begin and end within a day, so a day that two files share need not have the same entries in both. */
import type { Tx } from "#backbone";
import type { BankDay } from "./chain.ts";
import type { TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

const dropEnds = (days: readonly string[]): string[] =>
  [...new Set(days)].sort().slice(1, -1);

/**
 * The days on which one file must contain the other's entries: it has days before and after, or both begin the day with
 * the same balance.
 * @param all the new file's transfers
 * @param others stored transfers of its days
 */
export async function findWholeDays(
  tx: Tx<"billing">,
  all: readonly TransferDoc[],
  bankDays: readonly BankDay[],
  others: readonly TransferDoc[],
): Promise<Set<string>> {
  if (others.length === 0) return new Set();
  const ids = { $in: [...new Set(others.map(({ statementId }) => statementId))] };
  const spans = await transfers(tx.db)
    .aggregate<{ days: string[] }>(
      [
        { $match: { statementId: ids } },
        { $group: { _id: "$statementId", days: { $addToSet: "$day" } } },
      ],
      { session: tx.session },
    )
    .toArray();
  const found = await statements(tx)
    .find({ _id: ids }, { projection: { bankDays: 1 } })
    .toArray();
  const openings = new Map(bankDays.map(({ day, opening }) => [day, opening]));
  return new Set([
    ...dropEnds(all.map(({ day }) => day)),
    ...spans.flatMap(({ days }) => dropEnds(days)),
    ...found
      .flatMap((one) => one.bankDays ?? [])
      .filter(
        ({ day, opening, closing }) =>
          opening === openings.get(day) && opening !== closing,
      )
      .map(({ day }) => day),
  ]);
}

/**
 * Handles files that each contain a part of the same day, such as a morning file and an evening file. If one file ends
 * with the balance at which another begins, the two don't overlap, so identical entries in them are separate payments.
 */
import type { Tx } from "#backbone";
import { CHUNK_SIZE, inChunks } from "#backbone/basics";
import type { BankDay } from "./chain.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

type DayPart = BankDay & { statementId: string };

/**
 * Returns the ids of the statements that cover an earlier or later part of the same day as `bankDay`. They are found by
 * following the balances: a file that closes at €500 is followed by the file that opens at €500, and so on.
 */
function findAdjoiningStatements(bankDay: BankDay, parts: readonly DayPart[]): string[] {
  const otherParts = parts.filter(
    ({ opening, closing }) => opening !== bankDay.opening && closing !== bankDay.closing,
  );
  const followBalances = (
    startField: "opening" | "closing",
    endField: typeof startField,
  ): DayPart[] => {
    const reachedBalances = new Set([bankDay[endField]]);
    for (const balance of reachedBalances)
      for (const part of otherParts)
        if (part[startField] === balance) reachedBalances.add(part[endField]);
    return otherParts.filter((part) => reachedBalances.has(part[startField]));
  };
  return [
    ...followBalances("opening", "closing"),
    ...followBalances("closing", "opening"),
  ].map(({ statementId }) => statementId);
}

/**
 * Loads the opening and closing balances that each of the building's statements has for one day. Withdrawn statements
 * are left out.
 */
async function loadDayParts(
  tx: Tx<"billing">,
  buildingId: string,
  day: string,
): Promise<DayPart[]> {
  const storedStatements = await statements(tx)
    .find(
      { buildingId, "bankDays.day": day, withdrawal: { $exists: false } },
      { projection: { bankDays: 1 } },
    )
    .toArray();
  return storedStatements.flatMap(({ _id, bankDays = [] }) =>
    bankDays.flatMap((bankDay) =>
      bankDay.day === day ? { ...bankDay, statementId: _id } : [],
    ),
  );
}

/**
 * Returns the keys of the stored transfers from adjoining statements, which cover the hours before the new file begins
 * or after it ends on the same day. These transfers are not duplicates of the new file's transfers, even if they look
 * identical.
 */
export async function findAdjoiningKeys(
  tx: Tx<"billing">,
  buildingId: string,
  bankDays: readonly BankDay[],
): Promise<Set<string>> {
  const keys = new Set<string>();
  const edgeDays = bankDays
    .filter(({ entries }) => entries > 0)
    .filter((_, index, days) => index === 0 || index === days.length - 1);
  for (const bankDay of edgeDays) {
    const { day } = bankDay;
    const $in = findAdjoiningStatements(bankDay, await loadDayParts(tx, buildingId, day));
    if ($in.length === 0) continue;
    const adjoiningTransfers = transfers(tx).find(
      { buildingId, day, $or: [{ statementId: { $in } }, { alsoIn: { $in } }] },
      { projection: { key: 1 }, batchSize: CHUNK_SIZE },
    );
    for await (const { key } of adjoiningTransfers) keys.add(key);
  }
  return keys;
}

/**
 * Renumbers transfers so that they skip the taken keys. A key is `{fingerprint}/{count}`, where the count distinguishes
 * identical payments. For example, if `abc/1` is taken, `abc/1` becomes `abc/2`, and `abc/2` becomes `abc/3`.
 */
export async function renumberKeys(
  fileTransfers: readonly TransferDoc[],
  takenKeys: ReadonlySet<string>,
): Promise<readonly TransferDoc[]> {
  if (takenKeys.size === 0) return fileTransfers;
  const offsets = new Map<string, number>();
  const newKeys = new Map<string, string>();
  const renumbered: TransferDoc[] = [];
  for await (const chunk of inChunks(fileTransfers))
    for (const transfer of chunk) {
      const [fingerprint = "", count] = transfer.key.split("/");
      let nextCount = Number(count) + (offsets.get(fingerprint) ?? 0);
      while (takenKeys.has(`${fingerprint}/${nextCount}`)) nextCount++;
      offsets.set(fingerprint, nextCount - Number(count));
      const [key, { booking }] = [`${fingerprint}/${nextCount}`, transfer];
      newKeys.set(transfer.key, key);
      renumbered.push({
        ...transfer,
        key,
        ...(booking && {
          booking: { ...booking, id: newKeys.get(booking.id) ?? booking.id },
        }),
      });
    }
  return renumbered;
}

/**
 * Corrects payments that were wrongly skipped as duplicates. For example, identical payments in a morning file and an
 * evening file count as one payment, until the balances of a midday file show that the two files don't overlap. The
 * statement whose payment was skipped is then marked `uploadAgain`, so that a manager imports it again.
 * @param statement the new statement, which must already be stored
 */
export async function undoFalseDuplicates(
  tx: Tx<"billing">,
  { buildingId, bankDays = [] }: StatementDoc,
): Promise<void> {
  const [bankDay, secondDay] = bankDays.filter(({ entries }) => entries > 0);
  if (!bankDay || secondDay) return;
  const parts = await loadDayParts(tx, buildingId, bankDay.day);
  if (findAdjoiningStatements(bankDay, parts).length < 2) return;
  for (const part of parts) {
    const [_id, $in] = [part.statementId, findAdjoiningStatements(part, parts)];
    const $or = [{ statementId: { $in } }, { alsoIn: { $in } }];
    const { modifiedCount } = await transfers(tx).updateMany(
      { buildingId, day: bankDay.day, statementId: { $ne: _id }, alsoIn: _id, $or },
      { $pull: { alsoIn: _id } },
    );
    if (modifiedCount > 0)
      await statements(tx).updateOne(
        { _id },
        { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
      );
  }
}

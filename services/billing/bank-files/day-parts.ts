/** Files may divide a day between them. Where one ends with the balance at which another begins, they share no payment. */
import type { Tx } from "#backbone";
import { inPieces, PIECE } from "#backbone/basics";
import type { BankDay } from "./chain.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

type Part = BankDay & { statementId: string };

/** The statements that lead up to `own` or go on from it, directly or through each other. */
function findAdjoining(own: BankDay, parts: readonly Part[]): string[] {
  const others = parts.filter(
    ({ opening, closing }) => opening !== own.opening && closing !== own.closing,
  );
  const follow = (near: "opening" | "closing", far: typeof near): Part[] => {
    const reached = new Set([own[far]]);
    for (const balance of reached)
      for (const part of others) if (part[near] === balance) reached.add(part[far]);
    return others.filter((part) => reached.has(part[near]));
  };
  return [...follow("opening", "closing"), ...follow("closing", "opening")].map(
    ({ statementId }) => statementId,
  );
}

/** What the building's statements have of one day. */
async function loadParts(
  tx: Tx<"billing">,
  buildingId: string,
  day: string,
): Promise<Part[]> {
  const stored = await statements(tx)
    .find(
      { buildingId, "bankDays.day": day, withdrawal: { $exists: false } },
      { projection: { bankDays: 1 } },
    )
    .toArray();
  return stored.flatMap(({ _id, bankDays = [] }) =>
    bankDays.flatMap((one) => (one.day === day ? { ...one, statementId: _id } : [])),
  );
}

/** The keys of the transfers that other files have of the rest of this file's first and last day. */
export async function findAdjoiningKeys(
  tx: Tx<"billing">,
  buildingId: string,
  bankDays: readonly BankDay[],
): Promise<Set<string>> {
  const keys = new Set<string>();
  const ends = bankDays
    .filter(({ entries }) => entries > 0)
    .filter((_, at, all) => at === 0 || at === all.length - 1);
  for (const own of ends) {
    const { day } = own;
    const $in = findAdjoining(own, await loadParts(tx, buildingId, day));
    if ($in.length === 0) continue;
    const theirs = transfers(tx).find(
      { buildingId, day, $or: [{ statementId: { $in } }, { alsoIn: { $in } }] },
      { projection: { key: 1 }, batchSize: PIECE },
    );
    for await (const { key } of theirs) keys.add(key);
  }
  return keys;
}

/** Counts equal payments on, past the keys that are taken. */
export async function skipKeys(
  all: readonly TransferDoc[],
  taken: ReadonlySet<string>,
): Promise<readonly TransferDoc[]> {
  if (taken.size === 0) return all;
  const skipped = new Map<string, number>();
  const keys = new Map<string, string>();
  const counted: TransferDoc[] = [];
  for await (const some of inPieces(all))
    for (const transfer of some) {
      const [print = "", count] = transfer.key.split("/");
      let next = Number(count) + (skipped.get(print) ?? 0);
      while (taken.has(`${print}/${next}`)) next++;
      skipped.set(print, next - Number(count));
      const [key, { booking }] = [`${print}/${next}`, transfer];
      keys.set(transfer.key, key);
      counted.push({
        ...transfer,
        key,
        ...(booking && {
          booking: { ...booking, id: keys.get(booking.id) ?? booking.id },
        }),
      });
    }
  return counted;
}

/**
 * Equal payments of two files count as one, until a file between them proves that the two don't overlap. Then one of
 * them is asked for again.
 * @param statement it is stored
 */
export async function separateParts(
  tx: Tx<"billing">,
  { buildingId, bankDays = [] }: StatementDoc,
): Promise<void> {
  const [own, later] = bankDays.filter(({ entries }) => entries > 0);
  if (!own || later) return;
  const parts = await loadParts(tx, buildingId, own.day);
  if (findAdjoining(own, parts).length < 2) return;
  for (const part of parts) {
    const [_id, $in] = [part.statementId, findAdjoining(part, parts)];
    const $or = [{ statementId: { $in } }, { alsoIn: { $in } }];
    const { modifiedCount } = await transfers(tx).updateMany(
      { buildingId, day: own.day, statementId: { $ne: _id }, alsoIn: _id, $or },
      { $pull: { alsoIn: _id } },
    );
    if (modifiedCount > 0)
      await statements(tx).updateOne(
        { _id },
        { $set: { uploadAgain: true, updatedAt: tx.now }, $inc: { version: 1 } },
      );
  }
}

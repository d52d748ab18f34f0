/** Tells the new transfers of a file from those that earlier files have brought. */

import type { Tx } from "#backbone";
import { inPieces, PIECE } from "#backbone/basics";
import type { Message } from "./credit.ts";
import { findAdjoiningKeys, skipKeys } from "./day-parts.ts";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { checkForm } from "./other-form.ts";
import { transfers } from "./repository.ts";
import { findByAmount, findRespelled, findTwins } from "./twins.ts";
import { findWholeDays } from "./whole-days.ts";

/** Earlier releases did not store the message, and read no other CAMT than .053. */
const getMessage = ({ message, form = "camt" }: TransferDoc): Message =>
  message ?? (form === "camt" ? "camt.053" : form);

/** Notifications and reports tell only of some entries. */
const isFromStatement = ({ message }: TransferDoc): boolean =>
  message !== "camt.052" && message !== "camt.054";

async function findKeys(
  tx: Tx<"billing">,
  buildingId: string,
  all: readonly TransferDoc[],
): Promise<Set<string>> {
  const known = new Set<string>();
  for await (const some of inPieces(all)) {
    const found = await transfers(tx)
      .find(
        { buildingId, key: { $in: some.map(({ key }) => key) } },
        { projection: { key: 1 } },
      )
      .toArray();
    for (const { key } of found) known.add(key);
  }
  return known;
}

/** The stored transfers of the same days, apart from those with the keys in `except`. */
async function loadOthers(
  tx: Tx<"billing">,
  buildingId: string,
  unknown: readonly TransferDoc[],
  except: ReadonlySet<string>,
): Promise<TransferDoc[]> {
  const others: TransferDoc[] = [];
  const stored = transfers(tx).find(
    { buildingId, day: { $in: [...new Set(unknown.map(({ day }) => day))] } },
    { sort: { _id: 1 }, batchSize: PIECE },
  );
  for await (const transfer of stored)
    if (!except.has(transfer.key)) others.push(transfer);
  return others;
}

/**
 * @returns the new transfers, and the keys under which the others are stored, read rightly or from other columns
 * @throws OtherFormError
 */
export async function separateKnown(
  tx: Tx<"billing">,
  read: Pick<StatementDoc, "buildingId" | "layout" | "table" | "bankDays">,
  inFile: readonly TransferDoc[],
): Promise<{ fresh: TransferDoc[]; knownKeys: string[]; misreadKeys: string[] }> {
  const { buildingId, bankDays = [] } = read;
  const adjoining = await findAdjoiningKeys(tx, buildingId, bankDays);
  const all = await skipKeys(inFile, adjoining);
  const known = await findKeys(tx, buildingId, all);
  const unknown = all.filter(({ key }) => !known.has(key));
  const reread = await checkForm(tx, read, unknown);

  const others = await loadOthers(tx, buildingId, unknown, known.union(adjoining));
  const paired = new Set<string>();
  const unpaired = (some: readonly TransferDoc[]): TransferDoc[] =>
    some.filter(({ key }) => !paired.has(key));
  for (const [message, told] of Map.groupBy(unknown, getMessage)) {
    const { same = [], other = [] } = Object.groupBy(unpaired(others), (one) =>
      getMessage(one) === message ? "same" : "other",
    );
    const wholeDays = await findWholeDays(
      tx,
      all,
      bankDays,
      same.filter(isFromStatement),
    );
    for (const [key] of await findRespelled(told, same, wholeDays)) paired.add(key);
    for (const [key] of await findTwins(unpaired(told), other)) paired.add(key);
  }
  const misread = unpaired(others).filter(({ statementId }) => reread.has(statementId));
  for (const [key] of await findByAmount(unpaired(unknown), misread)) paired.add(key);
  const [unexplained] = unpaired(misread);
  if (unexplained) throw new OtherFormError(unexplained.day);
  for (const { key, statementId } of others)
    if (paired.has(key) && !reread.has(statementId)) known.add(key);
  const misreadKeys = others
    .filter(({ statementId }) => reread.has(statementId))
    .map(({ key }) => key);
  return { fresh: unpaired(unknown), knownKeys: [...known], misreadKeys };
}

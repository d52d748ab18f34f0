/** Books a statement's transfers in batches, one transaction each. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { TransferDoc } from "../bank-files/model.ts";
import { statements, transfers } from "../bank-files/repository.ts";
import { loadNeighbours, loadUnbooked } from "../bank-files/shared-account.ts";
import { bookPayoutsOnStatement } from "../connected-accounts/on-statement.ts";
import { findSettings } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import type { Debt } from "../payers/book.ts";
import { loadDebts } from "../payers/load.ts";
import { loadNamed } from "./clues.ts";
import { Desk } from "./desk.ts";
import { type Evidence, weigh } from "./evidence.ts";
import { type Expected, expectedFor, overlaps } from "./expected.ts";
import { loadEvidence } from "./load-evidence.ts";
import { partsOf, type Twin, twinOfCredit, twinOfDebit } from "./matching.ts";
import type { Named } from "./named.ts";
import { findReturnable, returnedBy } from "./returns.ts";

const KIND = "match-statement";
const BATCH = 100;

interface Data {
  statementId: string;
  part: number;
  /** Set once all transfers are booked: the last reversal that was looked at. */
  after?: string;
}

export const matchJob = (statementId: string, part = 0, after?: string) => ({
  kind: KIND,
  key: `${statementId}/${part}`,
  data: { statementId, part, ...(after !== undefined && { after }) },
});

interface Batch {
  desk: Desk;
  settings: SettingsDoc;
  /** By account, as they were before the batch. */
  debts: ReadonlyMap<string | undefined, readonly Debt[]>;
  /** What no transfer has confirmed yet. */
  expected: Expected[];
  collectEvidence(credit: TransferDoc, named: Named): Evidence;
}

/** @returns whether the twin has decided the transfer */
async function isTwin(batch: Batch, id: string, twin: Twin): Promise<boolean> {
  if (twin === undefined) return false;
  if (twin === "unsure") batch.desk.wait(id, "recorded");
  else {
    await batch.desk.confirm(id, [twin.same]);
    batch.expected = batch.expected.filter((one) => !overlaps(one.id, twin.same.id));
  }
  return true;
}

async function bookCredit(
  batch: Batch,
  credit: TransferDoc,
  found: Named,
): Promise<void> {
  const { desk, settings } = batch;
  const { book } = desk;
  const { _id, amount, currency, held } = credit;
  if (held || found.isElsewhere) return desk.wait(_id, held ?? "elsewhere");
  const named = found.own.map((invoice) => book.debt(invoice._id));
  const currencies = named.length > 0 ? named : [settings];
  if (currencies.some((one) => one.currency !== currency)) return desk.wait(_id);
  const evidence = batch.collectEvidence(credit, found);
  const verdict = weigh(evidence);
  if (verdict === "conflict") return desk.wait(_id, verdict);
  const possible = verdict === "unknown" ? evidence.iban : verdict.accountIds;
  if (possible.some((id) => !book.accounts.find(id))) return desk.wait(_id, "elsewhere");
  if (verdict === "unknown")
    return desk.wait(_id, evidence.isSenderNextDoor ? "elsewhere" : undefined);
  const { accountIds, isSure } = verdict;
  const debts = (batch.debts.get(accountIds[0]) ?? [])
    .filter((one) => one.currency === currency)
    .map(({ target }) => book.debt(target.id));
  const parts = partsOf(amount, { named, accountIds, debts });
  if (!parts) return desk.wait(_id);
  if (!(await isTwin(batch, _id, twinOfCredit(credit, parts, named, batch.expected))))
    desk.assign(_id, parts, isSure);
}

/** A reversal waits until all credits are booked. */
async function bookDebit(batch: Batch, debit: TransferDoc): Promise<void> {
  if (debit.held) return batch.desk.wait(debit._id);
  if (!(await isTwin(batch, debit._id, twinOfDebit(debit, batch.expected))))
    batch.desk.ignore(debit._id);
}

/** Another building of the account has booked all of it, or a part. */
function follow(desk: Desk, { _id, amount }: TransferDoc, unbooked: number): void {
  if (amount > 0 && unbooked > 0) desk.wait(_id, "elsewhere");
  else desk.ignore(_id, { held: "elsewhere" });
}

/** @returns whether there was anything to book */
export async function matchBatch(
  tx: Tx<"billing">,
  statementId: string,
): Promise<boolean> {
  const all = await transfers(tx)
    .find({ statementId, status: "new" }, { sort: { _id: 1 }, limit: BATCH })
    .toArray();
  if (!all[0]) return false;
  const settings = await findSettings(tx, all[0].buildingId);
  const desk = new Desk(tx);
  const { book } = desk;
  desk.transfers.load(all);
  const neighbours = await loadNeighbours(tx, settings);
  const getUnbooked = await loadUnbooked(tx, neighbours, all);
  const { whole = [], booked = [] } = Object.groupBy(all, (one) =>
    getUnbooked(one) === Math.abs(one.amount) ? "whole" : "booked",
  );
  for (const transfer of booked) follow(desk, transfer, getUnbooked(transfer));
  const credits = whole.filter(({ amount }) => amount > 0);
  const neighbourIds = neighbours.map(({ _id }) => _id);
  const named = await loadNamed(tx, book, [settings._id, ...neighbourIds], credits);
  const nameless = credits.filter(({ _id }) => named.get(_id)?.own.length === 0);
  await loadDebts(
    tx,
    book,
    nameless
      .flatMap(({ _id }) => named.get(_id) ?? [])
      .flatMap(({ accountIds, quoted = [] }) => [...accountIds, ...quoted])
      .filter((id) => book.accounts.find(id)),
  );
  const accountIds = book.accounts.all.map(({ _id }) => _id);
  const expected = await expectedFor(tx, book, settings, all, accountIds);
  const debts = Map.groupBy(book.debts(), ({ accountId }) => accountId);
  const collectEvidence = await loadEvidence(
    tx,
    book,
    [settings, ...neighbours],
    credits,
    named,
  );
  const batch = { desk, settings, debts, expected, collectEvidence };
  const payouts = await bookPayoutsOnStatement(tx, credits);
  for (const transfer of whole) {
    const payoutId = payouts.get(transfer._id);
    if (payoutId) {
      desk.ignore(transfer._id, { payoutId });
      continue;
    }
    const found = named.get(transfer._id);
    await (found ? bookCredit(batch, transfer, found) : bookDebit(batch, transfer));
  }
  await desk.close();
  return true;
}

/**
 * Looks for the credits of all reversals that wait, because a credit may be in a file that is imported later. One that a
 * person has released is theirs to decide.
 * @returns the last one, if there may be more
 */
export async function returnBatch(
  tx: Tx<"billing">,
  buildingId: string,
  after: string,
): Promise<string | undefined> {
  const waiting = {
    status: "open",
    held: "reversal",
    pairId: { $exists: false },
  } as const;
  const debits = await transfers(tx)
    .find(
      { buildingId, ...waiting, amount: { $lt: 0 }, _id: { $gt: after } },
      { sort: { _id: 1 }, limit: BATCH },
    )
    .toArray();
  const desk = new Desk(tx);
  desk.transfers.load(debits);
  for (const debit of debits) {
    const found = await findReturnable(tx, debit, true);
    desk.transfers.load(found);
    const credit = returnedBy(
      debit,
      found.map(({ _id }) => desk.transfers.get(_id)),
    );
    if (credit) await desk.takeBack(debit._id, credit._id);
  }
  await desk.close();
  return debits[BATCH - 1]?._id;
}

export const matchStatement: JobKind<"billing", Data> = {
  kind: KIND,
  run:
    async ({ data: { statementId, part, after } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const statement = await statements(tx).findOne({ _id: statementId });
      if (statement?.withdrawal) return;
      if (after === undefined && (await matchBatch(tx, statementId)))
        return tx.schedule(matchJob(statementId, part + 1));
      const last =
        statement && (await returnBatch(tx, statement.buildingId, after ?? ""));
      if (last) await tx.schedule(matchJob(statementId, part + 1, last));
    },
  ...untilDone,
};

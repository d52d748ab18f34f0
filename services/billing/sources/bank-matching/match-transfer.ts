/** Decides automatically what one new transfer is, or leaves it for a manager. */
import type { Debt } from "../../books/payers/book.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { findBill, findRecord } from "./compare.ts";
import { assign, confirm } from "./decisions.ts";
import { type Evidence, identifyPayer } from "./evidence.ts";
import { splitTransfer } from "./matching.ts";
import type { Mentions } from "./mentions.ts";
import { type Candidate, isSameRecordedMoney, type OpenBill } from "./outstanding.ts";
import { mayBeReversal } from "./returns.ts";
import type { TransferBooker } from "./transfer-booker.ts";

type Question = "recorded" | "bill" | "possible_reversal";

export interface MatchBatch {
  booker: TransferBooker;
  settings: SettingsDoc;
  /** The debts by payer account id, as they were loaded before the batch. */
  debts: ReadonlyMap<string | undefined, readonly Debt[]>;
  /** The outstanding records and the open bills that no transfer of the batch has claimed yet. */
  records: Candidate[];
  openBills: OpenBill[];
  canBeMeant(debit: TransferDoc, candidate: Candidate): boolean;
  /** The ids of this building and of those that share its bank account. */
  buildingIds: string[];
  /** The transfers that may be a record, pay a bill or reverse a credit, and that are not decided yet. */
  questions: Map<TransferDoc, Question>;
  collectEvidence(credit: TransferDoc, mentions: Mentions): Evidence;
}

const ask = (batch: MatchBatch, transfer: TransferDoc, held: Question): void =>
  void batch.questions.set(transfer, held);

async function confirmRecord(
  batch: MatchBatch,
  { _id }: TransferDoc,
  record: Candidate,
): Promise<void> {
  await confirm(batch.booker, _id, [record]);
  batch.records = batch.records.filter(({ id }) => !isSameRecordedMoney(id, record.id));
}

function holdUnknownCredit(
  batch: MatchBatch,
  credit: TransferDoc,
  { isSenderElsewhere }: Evidence,
): void {
  if (isSenderElsewhere) batch.booker.leaveOpen(credit._id, "elsewhere");
  else if (findRecord(credit, batch.records)) ask(batch, credit, "recorded");
  else batch.booker.leaveOpen(credit._id);
}

export async function bookCredit(
  batch: MatchBatch,
  credit: TransferDoc,
  mentions: Mentions,
): Promise<void> {
  const { booker, settings } = batch;
  const { accountBook } = booker;
  const { _id, amount, currency, held } = credit;
  const leaveOpen = (reason: TransferDoc["held"]) =>
    booker.leaveOpen(_id, held ?? reason);
  // A credit that its own file reverses pays nothing, but may still be a receipt, which the reversal must take back.
  if ((held && held !== "reversed") || mentions.mentionsOtherBuilding)
    return leaveOpen("elsewhere");
  const namedInvoices = mentions.ownInvoices.map((invoice) =>
    accountBook.getDebt(invoice._id),
  );
  const currencySources = namedInvoices.length > 0 ? namedInvoices : [settings];
  if (currencySources.some((source) => source.currency !== currency))
    return booker.leaveOpen(_id);
  const evidence = batch.collectEvidence(credit, mentions);
  const matchResult = identifyPayer(evidence);
  if (matchResult === "conflict") return leaveOpen(matchResult);
  const candidateIds =
    matchResult === "unknown" ? evidence.byIban : matchResult.accountIds;
  if (candidateIds.some((id) => !accountBook.accounts.find(id)))
    return leaveOpen("elsewhere");
  if (matchResult === "unknown") return holdUnknownCredit(batch, credit, evidence);
  const { accountIds, isSure } = matchResult;
  const debts = (batch.debts.get(accountIds[0]) ?? [])
    .filter((debt) => debt.currency === currency)
    .map(({ target }) => accountBook.getDebt(target.id));
  const parts = splitTransfer(amount, { namedInvoices, accountIds, debts });
  if (!parts) return booker.leaveOpen(_id);
  const record = findRecord(credit, batch.records, {
    accountIds: parts.map(({ accountId }) => accountId),
    namedInvoices,
  });
  if (record === "recorded") return ask(batch, credit, record);
  if (record) return confirmRecord(batch, credit, record);
  return held ? booker.leaveOpen(_id) : assign(booker, _id, parts, isSure);
}

/**
 * Books a debit as money spent, unless it may be an outstanding record, the payment of an open bill, or the reversal of
 * a credit. A debit that the bank has marked as a reversal (`held`) is paired with its credit after all credits are
 * booked.
 */
export async function bookDebit(batch: MatchBatch, debit: TransferDoc): Promise<void> {
  const { booker } = batch;
  if (debit.held) return booker.leaveOpen(debit._id);
  const canBeMeant = (candidate: Candidate) => batch.canBeMeant(debit, candidate);
  const record = findRecord(debit, batch.records.filter(canBeMeant));
  if (record === "recorded") return ask(batch, debit, record);
  if (record) return confirmRecord(batch, debit, record);
  const bill = findBill(debit, batch.openBills.filter(canBeMeant));
  if (bill === "bill") return ask(batch, debit, bill);
  if (!bill && (await mayBeReversal(booker.tx, debit, batch.buildingIds)))
    return ask(batch, debit, "possible_reversal");
  // The job that matches bills settles the bill when this expense is saved.
  batch.openBills = batch.openBills.filter((other) => other !== bill);
  booker.ignore(debit._id);
}

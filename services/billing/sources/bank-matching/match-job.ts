/**
 * The background job that matches and books the transfers of an imported statement, in batches of one transaction each.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { Debt } from "../../books/payers/book.ts";
import { loadDebts } from "../../books/payers/load.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { statements, transfers } from "../../documents/bank-files/repository.ts";
import {
  loadBuildingsWithSameIban,
  loadUnbookedAmounts,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { bookPayoutsOnStatement } from "../connected-accounts/on-statement.ts";
import { listBillReferences } from "../job-bills/debits.ts";
import { jobBills } from "../job-bills/repository.ts";
import { type Evidence, identifyPayer } from "./evidence.ts";
import { loadEvidence } from "./load-evidence.ts";
import { loadMentions } from "./load-mentions.ts";
import {
  type DuplicateCheck,
  findRecordedCredit,
  findRecordedDebit,
  splitTransfer,
} from "./matching.ts";
import type { Mentions } from "./mentions.ts";
import {
  isSameRecordedMoney,
  loadRecordedPayments,
  type RecordedPayment,
} from "./recorded-payments.ts";
import { findReturnableCredits, pickReturnedCredit } from "./returns.ts";
import { TransferBooker } from "./transfer-booker.ts";

const JOB_KIND = "match-statement";
const BATCH_SIZE = 100;

interface MatchJobData {
  statementId: string;
  part: number;
  /**
   * The id of the last reversal that was processed. It is set only in the job's second phase, which pairs each reversal
   * with the credit that it reverses.
   */
  after?: string;
}

export const buildMatchJob = (statementId: string, part = 0, afterId?: string) => ({
  kind: JOB_KIND,
  key: `${statementId}/${part}`,
  data: { statementId, part, ...(afterId !== undefined && { after: afterId }) },
});

interface MatchBatch {
  booker: TransferBooker;
  settings: SettingsDoc;
  /** The debts by payer account id, as they were loaded before the batch. */
  debts: ReadonlyMap<string | undefined, readonly Debt[]>;
  /**
   * The payments that were recorded before the statement arrived, and that have not been linked to a bank transfer yet.
   */
  recordedPayments: RecordedPayment[];
  unpaidBills: readonly { reference: string }[];
  collectEvidence(credit: TransferDoc, mentions: Mentions): Evidence;
}

/**
 * Handles a transfer that may duplicate a payment which was recorded earlier. If that is certain, the transfer is
 * linked to the payment (`confirm`). If it is uncertain, the transfer is left open for a manager.
 * @returns false if the transfer is no duplicate, and so still has to be booked
 */
async function handleDuplicate(
  batch: MatchBatch,
  id: string,
  duplicate: DuplicateCheck,
): Promise<boolean> {
  if (duplicate === undefined) return false;
  if (duplicate === "unsure") batch.booker.leaveOpen(id, "recorded");
  else {
    await batch.booker.confirm(id, [duplicate.samePayment]);
    batch.recordedPayments = batch.recordedPayments.filter(
      (payment) => !isSameRecordedMoney(payment.id, duplicate.samePayment.id),
    );
  }
  return true;
}

async function bookCredit(
  batch: MatchBatch,
  credit: TransferDoc,
  mentions: Mentions,
): Promise<void> {
  const { booker, settings } = batch;
  const { accountBook } = booker;
  const { _id, amount, currency, held } = credit;
  if (held || mentions.mentionsOtherBuilding)
    return booker.leaveOpen(_id, held ?? "elsewhere");
  const namedInvoices = mentions.ownInvoices.map((invoice) =>
    accountBook.getDebt(invoice._id),
  );
  const currencySources = namedInvoices.length > 0 ? namedInvoices : [settings];
  if (currencySources.some((source) => source.currency !== currency))
    return booker.leaveOpen(_id);
  const evidence = batch.collectEvidence(credit, mentions);
  const matchResult = identifyPayer(evidence);
  if (matchResult === "conflict") return booker.leaveOpen(_id, matchResult);
  const candidateIds =
    matchResult === "unknown" ? evidence.byIban : matchResult.accountIds;
  if (candidateIds.some((id) => !accountBook.accounts.find(id)))
    return booker.leaveOpen(_id, "elsewhere");
  if (matchResult === "unknown")
    return booker.leaveOpen(_id, evidence.isSenderElsewhere ? "elsewhere" : undefined);
  const { accountIds, isSure } = matchResult;
  const debts = (batch.debts.get(accountIds[0]) ?? [])
    .filter((debt) => debt.currency === currency)
    .map(({ target }) => accountBook.getDebt(target.id));
  const parts = splitTransfer(amount, { namedInvoices, accountIds, debts });
  if (!parts) return booker.leaveOpen(_id);
  if (
    !(await handleDuplicate(
      batch,
      _id,
      findRecordedCredit(credit, parts, namedInvoices, batch.recordedPayments),
    ))
  )
    booker.assign(_id, parts, isSure);
}

/**
 * Books a debit as money spent, unless it duplicates a payment that was recorded earlier. A debit with `held` set is a
 * reversal. It is left undecided here, and is paired with the credit that it reverses after all credits are booked.
 */
async function bookDebit(batch: MatchBatch, debit: TransferDoc): Promise<void> {
  if (debit.held) return batch.booker.leaveOpen(debit._id);
  if (
    !(await handleDuplicate(
      batch,
      debit._id,
      findRecordedDebit(debit, batch.recordedPayments, batch.unpaidBills),
    ))
  )
    batch.booker.ignore(debit._id);
}

/**
 * Handles a transfer that another building with the same bank account has booked fully or in part. A credit with an
 * unbooked remainder is left open, and any other transfer is ignored.
 */
function handleBookedElsewhere(
  booker: TransferBooker,
  { _id, amount }: TransferDoc,
  unbookedAmount: number,
): void {
  if (amount > 0 && unbookedAmount > 0) booker.leaveOpen(_id, "elsewhere");
  else booker.ignore(_id, { held: "elsewhere" });
}

/**
 * Matches and books the next batch of a statement's new transfers.
 * @returns false if no new transfers were left
 */
export async function matchBatch(
  tx: Tx<"billing">,
  statementId: string,
): Promise<boolean> {
  const newTransfers = await transfers(tx)
    .find({ statementId, status: "new" }, { sort: { _id: 1 }, limit: BATCH_SIZE })
    .toArray();
  if (!newTransfers[0]) return false;
  const settings = await findSettings(tx, newTransfers[0].buildingId);
  const booker = new TransferBooker(tx);
  const { accountBook } = booker;
  booker.transfers.load(newTransfers);
  const otherBuildings = await loadBuildingsWithSameIban(tx, settings);
  const getUnbookedAmount = await loadUnbookedAmounts(tx, otherBuildings, newTransfers);
  const { unbookedTransfers = [], bookedElsewhere = [] } = Object.groupBy(
    newTransfers,
    (transfer) =>
      getUnbookedAmount(transfer) === Math.abs(transfer.amount)
        ? "unbookedTransfers"
        : "bookedElsewhere",
  );
  for (const transfer of bookedElsewhere)
    handleBookedElsewhere(booker, transfer, getUnbookedAmount(transfer));
  const credits = unbookedTransfers.filter(({ amount }) => amount > 0);
  const neighbourIds = otherBuildings.map(({ _id }) => _id);
  const mentionsById = await loadMentions(
    tx,
    accountBook,
    [settings._id, ...neighbourIds],
    credits,
  );
  const creditsWithoutInvoice = credits.filter(
    ({ _id }) => mentionsById.get(_id)?.ownInvoices.length === 0,
  );
  await loadDebts(
    tx,
    accountBook,
    creditsWithoutInvoice
      .flatMap(({ _id }) => mentionsById.get(_id) ?? [])
      .flatMap(({ accountIds, quotedAccountIds = [] }) => [
        ...accountIds,
        ...quotedAccountIds,
      ])
      .filter((id) => accountBook.accounts.find(id)),
  );
  const accountIds = accountBook.accounts.all.map(({ _id }) => _id);
  const recordedPayments = await loadRecordedPayments(
    tx,
    accountBook,
    settings,
    newTransfers,
    accountIds,
  );
  const debts = Map.groupBy(accountBook.listOpenDebts(), ({ accountId }) => accountId);
  const collectEvidence = await loadEvidence(
    tx,
    accountBook,
    [settings, ...otherBuildings],
    credits,
    mentionsById,
  );
  const reference = { $in: newTransfers.flatMap(({ text }) => listBillReferences(text)) };
  const unpaidBills = await jobBills(tx)
    .find({ buildingId: settings._id, status: { $ne: "paid" }, reference })
    .toArray();
  const batch = {
    booker,
    settings,
    debts,
    recordedPayments,
    unpaidBills,
    collectEvidence,
  };
  const payouts = await bookPayoutsOnStatement(tx, credits);
  for (const transfer of unbookedTransfers) {
    const payoutId = payouts.get(transfer._id);
    if (payoutId) {
      booker.ignore(transfer._id, { payoutId });
      continue;
    }
    const mentions = mentionsById.get(transfer._id);
    await (mentions ? bookCredit(batch, transfer, mentions) : bookDebit(batch, transfer));
  }
  await booker.save();
  return true;
}

/**
 * Pairs a batch of open reversals with the credits that they reverse. It covers all of the building's statements,
 * because a credit may be imported later than its reversal. A reversal whose pairing a manager has undone is left for
 * the manager to decide.
 * @returns the id of the batch's last reversal, if more reversals may follow
 */
export async function matchReversalBatch(
  tx: Tx<"billing">,
  buildingId: string,
  afterId: string,
): Promise<string | undefined> {
  const unpairedReversalFilter = {
    status: "open",
    held: "reversal",
    pairId: { $exists: false },
  } as const;
  const debits = await transfers(tx)
    .find(
      {
        buildingId,
        ...unpairedReversalFilter,
        amount: { $lt: 0 },
        _id: { $gt: afterId },
      },
      { sort: { _id: 1 }, limit: BATCH_SIZE },
    )
    .toArray();
  const booker = new TransferBooker(tx);
  booker.transfers.load(debits);
  for (const debit of debits) {
    const candidates = await findReturnableCredits(tx, debit, true);
    booker.transfers.load(candidates);
    const credit = pickReturnedCredit(
      debit,
      candidates.map(({ _id }) => booker.transfers.get(_id)),
    );
    if (credit) await booker.bookReturn(debit._id, credit._id);
  }
  await booker.save();
  return debits[BATCH_SIZE - 1]?._id;
}

export const matchStatement: JobKind<"billing", MatchJobData> = {
  kind: JOB_KIND,
  run:
    async ({ data: { statementId, part, after: afterId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const statement = await statements(tx).findOne({ _id: statementId });
      if (statement?.withdrawal) return;
      if (afterId === undefined && (await matchBatch(tx, statementId)))
        return tx.schedule(buildMatchJob(statementId, part + 1));
      const lastId =
        statement && (await matchReversalBatch(tx, statement.buildingId, afterId ?? ""));
      if (lastId) await tx.schedule(buildMatchJob(statementId, part + 1, lastId));
    },
  ...untilDone,
};

/**
 * The background job that matches and books the transfers of an imported statement, in batches of one transaction each.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { loadDebts } from "../../books/payers/load.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { statements, transfers } from "../../documents/bank-files/repository.ts";
import {
  loadBuildingsWithSameIban,
  loadCopies,
  loadUnbookedAmounts,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { bookPayoutsOnStatement } from "../connected-accounts/on-statement.ts";
import { listBillReferences } from "../job-bills/debits.ts";
import { loadUnusedAmounts } from "../job-bills/unused-debits.ts";
import { bookReturn } from "./decisions.ts";
import { loadEvidence } from "./load-evidence.ts";
import { loadMentions } from "./load-mentions.ts";
import { bookCredit, bookDebit, type MatchBatch } from "./match-transfer.ts";
import {
  loadOpenBills,
  loadOutstandingRecords,
  loadReferenceCheck,
} from "./outstanding.ts";
import { findReturnableCredits, pickReturnedCredit } from "./returns.ts";
import { saveDecisions } from "./save-decisions.ts";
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
  const debits = newTransfers.filter(({ amount }) => amount < 0);
  const listCopies = await loadCopies(tx, otherBuildings, debits);
  const sharedDebits = debits.filter((debit) => listCopies(debit).length > 0);
  const getUnused = await loadUnusedAmounts(tx, sharedDebits, listCopies);
  const usedDebits = new Set(sharedDebits.filter((debit) => getUnused(debit) === 0));
  const { unbookedTransfers = [], bookedElsewhere = [] } = Object.groupBy(
    newTransfers,
    (transfer) =>
      getUnbookedAmount(transfer) === Math.abs(transfer.amount) &&
      !usedDebits.has(transfer)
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
  const debts = Map.groupBy(accountBook.listOpenDebts(), ({ accountId }) => accountId);
  const collectEvidence = await loadEvidence(
    tx,
    accountBook,
    [settings, ...otherBuildings],
    credits,
    mentionsById,
  );
  const records = await loadOutstandingRecords(tx, settings);
  const buildingIds = [settings._id, ...neighbourIds];
  const batch: MatchBatch = {
    booker,
    settings,
    debts,
    records,
    openBills: debits.length > 0 ? await loadOpenBills(tx, settings._id) : [],
    canBeMeant: await loadReferenceCheck(tx, buildingIds, newTransfers, records),
    buildingIds,
    questions: new Map(),
    collectEvidence,
  };
  const payouts = await bookPayoutsOnStatement(tx, credits);
  const book = async (transfer: TransferDoc): Promise<void> => {
    const payoutId = payouts.get(transfer._id);
    if (payoutId) return booker.ignore(transfer._id, { payoutId });
    const mentions = mentionsById.get(transfer._id);
    return mentions ? bookCredit(batch, transfer, mentions) : bookDebit(batch, transfer);
  };
  // A debit with a bill's reference comes first, so that one with only the provider's IBAN can't take its bill.
  const { referenced = [], others = [] } = Object.groupBy(
    unbookedTransfers,
    ({ amount, text }) =>
      amount < 0 && listBillReferences(text).length > 0 ? "referenced" : "others",
  );
  for (const group of [referenced, others]) {
    for (const transfer of group) await book(transfer);
    // Try these again, because a later transfer of the group may have claimed the record or bill that caused the doubt.
    for (const transfer of group)
      if (batch.questions.delete(transfer)) await book(transfer);
  }
  for (const [transfer, held] of batch.questions) {
    const isReversalElsewhere = listCopies(transfer).some(({ pairId }) => pairId);
    booker.leaveOpen(transfer._id, isReversalElsewhere ? "reversal" : held);
  }
  await saveDecisions(booker);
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
    // A manager first decides whether the credit is a receipt, which would otherwise stay booked.
    const mayBeReceipt = credit?.status === "open" && credit.held === "recorded";
    if (credit && !mayBeReceipt) await bookReturn(booker, debit._id, credit._id);
  }
  await saveDecisions(booker);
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

/** Finds the payment of a job bill among the debits of the building's bank account, and settles or reopens the bill. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { revise } from "#shared/revise";
import { sumAmounts } from "../bank-files/parsed-statement.ts";
import { transfers } from "../bank-files/repository.ts";
import { outgoing } from "../ledger/accounts.ts";
import { type PostingDoc, postEntry, postings } from "../ledger/postings.ts";
import { toReplaceOperation } from "../payers/load.ts";
import { payoutAccounts } from "../payouts/repository.ts";
import { buildMatchBillsJob, hasSubsetWithSum, MATCH_BILLS_JOB_KIND } from "./debits.ts";
import { BillNotDebitedError, BillNotOpenError, BillNotPaidError } from "./errors.ts";
import { type BillDoc, buildReopeningEntry, buildSettlementEntry } from "./model.ts";
import { jobBills, saveBill } from "./repository.ts";

/**
 * Builds the filter for the postings on the ledger account `outgoing` since the bill's job was ordered, without the
 * costs of bills and the payouts by hand. That leaves the bank debits (positive) and the settlements of bills
 * (negative), so their sum is the debited money that no bill has claimed yet.
 */
const buildDebitFilter = ({ buildingId, currency, orderedOn }: BillDoc) => ({
  account: outgoing(buildingId),
  currency,
  day: { $gte: orderedOn },
  cause: { $not: /^(job\.cost|payout)\// },
});

const sumUnmatchedDebits = async (tx: Tx<"billing">, bill: BillDoc): Promise<number> =>
  sumAmounts(
    await postings(tx)
      .find(buildDebitFilter(bill), { projection: { amount: 1 } })
      .toArray(),
  );

async function settleBill(
  tx: Tx<"billing">,
  bill: BillDoc,
  debit?: PostingDoc,
): Promise<BillDoc> {
  const after: BillDoc = revise(bill, tx.now, {
    status: "paid",
    ...(debit && { paidBy: debit.entryId }),
  });
  await saveBill(tx, after);
  await postEntry(tx, buildSettlementEntry(after, debit?.day));
  return after;
}

/**
 * Settles a bill whose payment was not recognised automatically, for example because it was paid in parts, together
 * with other bills, or without the reference.
 * @throws BillNotOpenError if the bill is not open
 * @throws BillNotDebitedError if the unmatched bank debits since the order are less than the bill's amount
 */
export async function settleManually(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  if (bill.status !== "open") throw new BillNotOpenError(bill.status);
  if ((await sumUnmatchedDebits(tx, bill)) < bill.amount) throw new BillNotDebitedError();
  return settleBill(tx, bill);
}

/**
 * Guesses whether undoing these bank debits has removed the payment of a manually settled bill. Such a bill has no link
 * to its debit. Returns true if some undone debits to one payee add up to the bill's amount, or if the remaining debits
 * no longer cover all settled bills.
 */
async function hasLostPayment(
  tx: Tx<"billing">,
  bill: BillDoc,
  withdrawnDebits: readonly PostingDoc[],
): Promise<boolean> {
  const candidates = withdrawnDebits.filter(
    ({ day = "", at }) => day >= bill.orderedOn && at <= bill.updatedAt,
  );
  return (
    [...Map.groupBy(candidates, ({ name }) => name).values()].some((payeeDebits) =>
      hasSubsetWithSum(payeeDebits, bill.amount),
    ) ||
    (candidates.length > 0 && (await sumUnmatchedDebits(tx, bill)) < 0)
  );
}

/**
 * Reopens the bills that were paid by these bank transfers. Call it after the transfers' postings to the ledger account
 * `outgoing` have been reversed.
 */
export async function reopenBills(
  tx: Tx<"billing">,
  buildingId: string,
  transferIds: string[],
): Promise<void> {
  const debits = await postings(tx)
    .find({
      "subject.id": { $in: transferIds },
      account: outgoing(buildingId),
      amount: { $gt: 0 },
    })
    .toArray();
  if (debits.length === 0) return;
  const $or = [
    { paidBy: { $in: debits.map(({ entryId }) => entryId) } },
    { paidBy: { $exists: false } },
  ];
  const paidBills = await jobBills(tx)
    .find({ buildingId, status: "paid", $or }, { sort: { paidBy: -1, updatedAt: -1 } })
    .toArray();
  const unmatchedDebits = debits.filter(
    ({ entryId }) => !paidBills.some(({ paidBy }) => paidBy === entryId),
  );
  for (const bill of paidBills) {
    if (bill.paidBy || (await hasLostPayment(tx, bill, unmatchedDebits)))
      await reopen(tx, bill);
  }
}

/**
 * Reopens a paid bill at a manager's request. The bank debit that had settled the bill is remembered, so that it is not
 * matched again.
 * @throws BillNotPaidError if the bill is not paid
 */
export function reopenManually(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  const { status, paidBy, notPaidBy = [] } = bill;
  if (status !== "paid") throw new BillNotPaidError(status);
  return reopen(tx, { ...bill, ...(paidBy && { notPaidBy: [...notPaidBy, paidBy] }) });
}

async function reopen(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  const { paidBy: _, ...fields } = bill;
  const { _id, buildingId, quoteId, version } = bill;
  const after: BillDoc = {
    ...fields,
    status: "open",
    version: version + 1,
    updatedAt: tx.now,
  };
  await jobBills(tx).bulkWrite([toReplaceOperation(after)]);
  const settlementPosting = await postings(tx).findOne(
    { "subject.id": quoteId, cause: /^job\.settled\// },
    { sort: { _id: -1 } },
  );
  await postEntry(tx, {
    ...buildReopeningEntry(bill),
    ...(settlementPosting && { undoes: settlementPosting.cause }),
  });
  await tx.schedule(buildMatchBillsJob(buildingId, `${_id}/reopened/${version}`));
  return after;
}

/**
 * Finds the bank debit that paid the bill. Besides the amount, the debit must have the bill's reference or the service
 * provider's IBAN. Otherwise an unrelated debit of the same amount would settle the bill, and the provider would stay
 * unpaid.
 */
async function findMatchingDebit(
  tx: Tx<"billing">,
  bill: BillDoc,
): Promise<PostingDoc | undefined> {
  const debits = await postings(tx)
    .find(
      {
        ...buildDebitFilter(bill),
        amount: bill.amount,
        entryId: { $nin: bill.notPaidBy ?? [] },
      },
      { sort: { _id: 1 } },
    )
    .toArray();
  if (debits.length === 0) return undefined;
  const payee = await payoutAccounts(tx).findOne({ _id: bill.providerUserId ?? "" });
  for (const debit of debits) {
    const transfer = await transfers(tx).findOne({ _id: debit.subject.id });
    if (transfer?.status !== "outgoing") continue;
    const text = transfer.text.replace(/\s/g, "").toUpperCase();
    // If the transfer's text contains any job's reference, only that reference decides. The IBAN is compared only for a
    // transfer without a reference.
    const isForThisBill = /JOB[0-9A-F]{8}/.test(text)
      ? text.includes(bill.reference)
      : payee !== null && transfer.iban === payee.iban;
    if (isForThisBill && !(await jobBills(tx).findOne({ paidBy: debit.entryId })))
      return debit;
  }
  return undefined;
}

/**
 * The background job that settles a building's unpaid bills for which a matching bank debit exists. It runs whenever a
 * bill gets its amount and whenever a debit is imported, so the order of the two doesn't matter.
 */
export const matchBillsJob: JobKind<"billing", { buildingId: string }> = {
  kind: MATCH_BILLS_JOB_KIND,
  run:
    async ({ data: { buildingId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const openBills = await jobBills(tx)
        .find({ buildingId, status: "open" }, { sort: { _id: 1 } })
        .toArray();
      for (const bill of openBills) {
        const debit = await findMatchingDebit(tx, bill);
        if (debit) await settleBill(tx, bill, debit);
      }
    },
  ...untilDone,
};

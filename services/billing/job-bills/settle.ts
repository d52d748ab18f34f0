/** Finds the payment of a bill among the debits of the building's bank account. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { revise } from "#shared/revise";
import { sumAmounts } from "../bank-files/parsed-statement.ts";
import { transfers } from "../bank-files/repository.ts";
import { outgoing } from "../ledger/accounts.ts";
import { type PostingDoc, postEntry, postings } from "../ledger/postings.ts";
import { toReplaceOperation } from "../payers/load.ts";
import { accounts } from "../payouts/repository.ts";
import { addsUpTo, PAIR, pairJob } from "./debits.ts";
import { BillNotDebitedError, BillNotOpenError, BillNotPaidError } from "./errors.ts";
import { type BillDoc, entryOfReopening, entryOfSettling } from "./model.ts";
import { jobBills, saveBill } from "./repository.ts";

/** Outgoing money since the order, without the costs of bills. Settled bills have taken theirs out. */
const spentSince = ({ buildingId, currency, orderedOn }: BillDoc) => ({
  account: outgoing(buildingId),
  currency,
  day: { $gte: orderedOn },
  cause: { $not: /^job\.cost\// },
});

const sumSpent = async (tx: Tx<"billing">, bill: BillDoc): Promise<number> =>
  sumAmounts(
    await postings(tx)
      .find(spentSince(bill), { projection: { amount: 1 } })
      .toArray(),
  );

async function settle(
  tx: Tx<"billing">,
  bill: BillDoc,
  debit?: PostingDoc,
): Promise<BillDoc> {
  const after: BillDoc = revise(bill, tx.now, {
    status: "paid",
    ...(debit && { paidBy: debit.entryId }),
  });
  await saveBill(tx, after);
  await postEntry(tx, entryOfSettling(after, debit?.day));
  return after;
}

/** For a payment in parts, with others, or without a clue. @throws BillNotOpenError, BillNotDebitedError */
export async function settleByHand(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  if (bill.status !== "open") throw new BillNotOpenError(bill.status);
  if ((await sumSpent(tx, bill)) < bill.amount) throw new BillNotDebitedError();
  return settle(tx, bill);
}

/** A bill that was settled by hand names no debit. It has lost its payment if some to one payee made up its amount, or too little is left. */
async function hasLostPayment(
  tx: Tx<"billing">,
  bill: BillDoc,
  withdrawn: readonly PostingDoc[],
): Promise<boolean> {
  const possible = withdrawn.filter(
    ({ day = "", at }) => day >= bill.orderedOn && at <= bill.updatedAt,
  );
  return (
    [...Map.groupBy(possible, ({ name }) => name).values()].some((some) =>
      addsUpTo(some, bill.amount),
    ) ||
    (possible.length > 0 && (await sumSpent(tx, bill)) < 0)
  );
}

/** Opens the bills that these transfers have settled. Call it after they have ceased to be outgoing money. */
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
  const paid = await jobBills(tx)
    .find({ buildingId, status: "paid", $or }, { sort: { paidBy: -1, updatedAt: -1 } })
    .toArray();
  const unpaired = debits.filter(
    ({ entryId }) => !paid.some(({ paidBy }) => paidBy === entryId),
  );
  for (const bill of paid) {
    if (bill.paidBy || (await hasLostPayment(tx, bill, unpaired))) await reopen(tx, bill);
  }
}

/** A debit that has settled it does not do so again. @throws BillNotPaidError */
export function reopenByHand(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  const { status, paidBy, notPaidBy = [] } = bill;
  if (status !== "paid") throw new BillNotPaidError(status);
  return reopen(tx, { ...bill, ...(paidBy && { notPaidBy: [...notPaidBy, paidBy] }) });
}

async function reopen(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  const { paidBy: _, ...unpaid } = bill;
  const { _id, buildingId, quoteId, version } = bill;
  const after: BillDoc = {
    ...unpaid,
    status: "open",
    version: version + 1,
    updatedAt: tx.now,
  };
  await jobBills(tx).bulkWrite([toReplaceOperation(after)]);
  const settled = await postings(tx).findOne(
    { "subject.id": quoteId, cause: /^job\.settled\// },
    { sort: { _id: -1 } },
  );
  await postEntry(tx, {
    ...entryOfReopening(bill),
    ...(settled && { undoes: settled.cause }),
  });
  await tx.schedule(pairJob(buildingId, `${_id}/reopened/${version}`));
  return after;
}

/** The amount alone is no proof: a provider would go unpaid because of a standing order to somebody else. */
async function debitOf(
  tx: Tx<"billing">,
  bill: BillDoc,
): Promise<PostingDoc | undefined> {
  const debits = await postings(tx)
    .find(
      {
        ...spentSince(bill),
        amount: bill.amount,
        entryId: { $nin: bill.notPaidBy ?? [] },
      },
      { sort: { _id: 1 } },
    )
    .toArray();
  if (debits.length === 0) return undefined;
  const payee = await accounts(tx).findOne({ _id: bill.providerUserId ?? "" });
  for (const debit of debits) {
    const transfer = await transfers(tx).findOne({ _id: debit.subject.id });
    if (transfer?.status !== "outgoing") continue;
    const text = transfer.text.replace(/\s/g, "").toUpperCase();
    // The provider's account proves nothing for a transfer that names another job.
    const isNamed = /JOB[0-9A-F]{8}/.test(text)
      ? text.includes(bill.reference)
      : payee !== null && transfer.iban === payee.iban;
    if (isNamed && !(await jobBills(tx).findOne({ paidBy: debit.entryId }))) return debit;
  }
  return undefined;
}

/** Runs after each new cost and after each new debit, so their order does not matter. */
export const pairBills: JobKind<"billing", { buildingId: string }> = {
  kind: PAIR,
  run:
    async ({ data: { buildingId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const open = await jobBills(tx)
        .find({ buildingId, status: "open" }, { sort: { _id: 1 } })
        .toArray();
      for (const bill of open) {
        const debit = await debitOf(tx, bill);
        if (debit) await settle(tx, bill, debit);
      }
    },
  ...untilDone,
};

/** Finds the payment of a bill among the debits of the building's bank account. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { outgoing } from "../accounts.ts";
import { POSTINGS, type PostingDoc, postEntry } from "../ledger.ts";
import { ACCOUNTS } from "../payouts/repository.ts";
import type { AccountDoc } from "../payouts/run.ts";
import { sumOf } from "../statements/credit.ts";
import type { TransferDoc } from "../statements/model.ts";
import { TRANSFERS } from "../statements/repository.ts";
import { PAIR } from "./debits.ts";
import { BillNotDebitedError, BillNotOpenError } from "./errors.ts";
import { type BillDoc, entryOfSettling } from "./model.ts";
import { BILLS, saveBill } from "./repository.ts";

/** Outgoing money since the order, without the costs of bills. Settled bills have taken theirs out. */
const spentSince = ({ buildingId, currency, orderedOn }: BillDoc) => ({
  account: outgoing(buildingId),
  currency,
  day: { $gte: orderedOn },
  cause: { $not: /^job\.cost\// },
});

async function settle(
  tx: Tx<"billing">,
  bill: BillDoc,
  debit?: PostingDoc,
): Promise<BillDoc> {
  const after: BillDoc = {
    ...bill,
    status: "paid",
    ...(debit && { paidBy: debit.entryId }),
    version: bill.version + 1,
    updatedAt: tx.now,
  };
  await saveBill(tx, after);
  await postEntry(tx, entryOfSettling(after, debit?.day));
  return after;
}

/** For a payment in parts, with others, or without a clue. @throws BillNotOpenError, BillNotDebitedError */
export async function settleByHand(tx: Tx<"billing">, bill: BillDoc): Promise<BillDoc> {
  if (bill.status !== "open") throw new BillNotOpenError(bill.status);
  const spent = await tx
    .collection<PostingDoc>(POSTINGS)
    .find(spentSince(bill), { projection: { amount: 1 } })
    .toArray();
  if (sumOf(spent) < bill.amount) throw new BillNotDebitedError();
  return settle(tx, bill);
}

/** The amount alone is no proof: a provider would go unpaid because of a standing order to somebody else. */
async function debitOf(
  tx: Tx<"billing">,
  bill: BillDoc,
): Promise<PostingDoc | undefined> {
  const debits = await tx
    .collection<PostingDoc>(POSTINGS)
    .find({ ...spentSince(bill), amount: bill.amount }, { sort: { _id: 1 } })
    .toArray();
  if (debits.length === 0) return undefined;
  const payee = await tx
    .collection<AccountDoc>(ACCOUNTS)
    .findOne({ _id: bill.providerUserId ?? "" });
  for (const debit of debits) {
    const transfer = await tx
      .collection<TransferDoc>(TRANSFERS)
      .findOne({ _id: debit.subject.id });
    const text = (transfer?.text ?? debit.text ?? "").replace(/\s/g, "").toUpperCase();
    // The provider's account proves nothing for a transfer that names another job.
    const isNamed = /JOB[0-9A-F]{8}/.test(text)
      ? text.includes(bill.reference)
      : payee !== null && transfer?.iban === payee.iban;
    if (
      isNamed &&
      !(await tx.collection<BillDoc>(BILLS).findOne({ paidBy: debit.entryId }))
    )
      return debit;
  }
  return undefined;
}

/** Runs after each new cost and after each new debit, so their order does not matter. */
export const pairBills: JobKind<"billing", { buildingId: string }> = {
  kind: PAIR,
  run:
    async ({ data: { buildingId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const open = await tx
        .collection<BillDoc>(BILLS)
        .find({ buildingId, status: "open" }, { sort: { _id: 1 } })
        .toArray();
      for (const bill of open) {
        const debit = await debitOf(tx, bill);
        if (debit) await settle(tx, bill, debit);
      }
    },
  ...untilDone,
};

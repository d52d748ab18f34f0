/**
 * Checks that the payer accounts agree with the ledger, and that the ledger's bank account agrees with the bank
 * statements.
 */
import type { Db } from "mongodb";
import {
  POSTINGS,
  type PostingDoc,
} from "../../services/billing/books/ledger/postings.ts";
import type { AccountDoc } from "../../services/billing/books/payers/account.ts";
import type { AllocationDoc, ItemDoc } from "../../services/billing/books/payers/item.ts";
import {
  accounts,
  allocations,
  items,
} from "../../services/billing/books/payers/repository.ts";
import type { TransferDoc } from "../../services/billing/documents/bank-files/model.ts";
import { transfers } from "../../services/billing/documents/bank-files/repository.ts";
import {
  computeOutstanding,
  type InvoiceDoc,
} from "../../services/billing/documents/invoices/model.ts";
import { invoices } from "../../services/billing/documents/invoices/repository.ts";

export interface Accounts {
  accounts: readonly AccountDoc[];
  /** The issued invoices, without credit notes and without the invoices for providers' sales. */
  invoices: readonly InvoiceDoc[];
  items: readonly ItemDoc[];
  allocations: readonly AllocationDoc[];
  transfers: readonly TransferDoc[];
  postings: readonly PostingDoc[];
  /** Maps each payment's id to the id of the booking, quote or invoice that it pays for. */
  subjects: ReadonlyMap<string, string>;
}

/** Named sums that must each end up as 0. `faults` describes the sums that don't. */
class ZeroSums extends Map<string, number> {
  add(key: string, amount: number): void {
    this.set(key, (this.get(key) ?? 0) + amount);
  }
  faults(describe: (key: string, amount: number) => string): string[] {
    return [...this].flatMap(([key, amount]) =>
      amount === 0 ? [] : describe(key, amount),
    );
  }
}

const toAmountOwed = ({ side }: ItemDoc, amount: number): number =>
  side === "debt" ? amount : -amount;

/**
 * Checks the allocations, which assign a payer's money to debts. No debt may be overpaid, no receipt may be overspent,
 * and the money and the debt must belong to the same payer account.
 */
export function findAllocationFaults({
  invoices,
  items,
  allocations,
}: Pick<Accounts, "invoices" | "items" | "allocations">): string[] {
  const sums = new ZeroSums();
  const accountIdByKey = new Map(
    [...invoices, ...items].map((doc) => [doc._id, doc.accountId]),
  );
  for (const { _id, paid } of invoices) sums.add(_id, paid);
  for (const { _id, amount, takenBack, open } of items)
    sums.add(_id, amount - takenBack - open);
  for (const { itemId, target, amount } of allocations)
    for (const id of [itemId, target.id]) sums.add(id, -amount);
  return [
    ...sums.faults((id, amount) => `The allocations of ${id} are off by ${amount}.`),
    ...[
      ...invoices.filter((invoice) => computeOutstanding(invoice) < 0),
      ...items.filter(({ open }) => open < 0),
    ].map(({ _id }) => `${_id} is allocated beyond its amount.`),
    ...allocations
      .filter(({ itemId, target, accountId }) =>
        [itemId, target.id].some((id) => accountIdByKey.get(id) !== accountId),
      )
      .map(({ _id }) => `The allocation ${_id} leaves its account.`),
  ];
}

/**
 * Checks that each payer's balance in the ledger equals the payer's open debts minus their credit. Money that was
 * prepaid for a booking or quote without an invoice is left out.
 */
function findBalanceFaults({
  accounts,
  invoices,
  items,
  postings,
  subjects,
}: Accounts): string[] {
  const accountIdByKey = new Map(
    accounts.flatMap(({ _id, buildingId, ledgers, earlier }) => [
      ...ledgers.map(
        (ledgerId) => [`${buildingId}/receivable:${ledgerId}`, _id] as const,
      ),
      ...earlier.map((subjectId) => [subjectId, _id] as const),
    ]),
  );
  const accountIdByPosting = new Map(
    accounts.flatMap(({ _id, addedPostings = [] }) =>
      addedPostings.map((postingId) => [postingId, _id] as const),
    ),
  );
  const invoicedSubjectIds = new Set(invoices.map(({ subject }) => subject.id));
  const sums = new ZeroSums();
  for (const { _id, account, buildingId, subject, cause, currency, amount } of postings) {
    const isSale =
      ["booking", "quote"].includes(subject.type) && !invoicedSubjectIds.has(subject.id);
    if (!account.startsWith("receivable:") || isSale) continue;
    const accountId =
      accountIdByPosting.get(_id) ??
      accountIdByKey.get(subject.id) ??
      accountIdByKey.get(`${buildingId}/${account}`);
    sums.add(`${accountId ?? `nobody (${cause})`} in ${currency}`, amount);
  }
  for (const invoice of invoices)
    sums.add(`${invoice.accountId} in ${invoice.currency}`, -computeOutstanding(invoice));
  for (const item of items) {
    const { kind, paymentId, amount, takenBack, open } = item;
    const isReturnOfSale =
      kind === "return" && !invoicedSubjectIds.has(subjects.get(paymentId ?? "") ?? "");
    const postedAmount = isReturnOfSale ? amount - takenBack : 0;
    sums.add(
      `${item.accountId} in ${item.currency}`,
      postedAmount - toAmountOwed(item, open),
    );
  }
  return sums.faults(
    (key, amount) => `The ledger has ${amount} more than the account ${key}.`,
  );
}

/**
 * Checks that the ledger's bank account has changed by the sum of the imported bank transfers, plus the manually
 * recorded payments that no bank statement shows yet.
 */
function findBankFaults({ transfers, items, postings }: Accounts): string[] {
  const sums = new ZeroSums();
  for (const { account, cause, currency, amount } of postings)
    if (account.startsWith("bank:") && /^(?:transfer|receipt|repayment)\./.test(cause))
      sums.add(`${account} in ${currency}`, amount);
  for (const {
    buildingId,
    currency,
    amount,
    status,
    confirms = [],
    parts = [],
    difference = 0,
  } of transfers) {
    // Of a transfer that only confirms a payout, only the difference counts, because the payout has its own ledger entry.
    const isPayout = confirms.length > 0 && parts.length === 0;
    if (status !== "new")
      sums.add(`bank:${buildingId} in ${currency}`, isPayout ? -difference : -amount);
  }
  for (const item of items) {
    const { buildingId, currency, way, isManual, transferId, amount, takenBack } = item;
    if (isManual && transferId === null && (way === "transfer" || way === "cheque"))
      sums.add(
        `bank:${buildingId} in ${currency}`,
        toAmountOwed(item, amount - takenBack),
      );
  }
  return sums.faults(
    (key, amount) => `The ledger has ${amount} more on ${key} than the bank.`,
  );
}

/** Returns one sentence for each inconsistency in the given documents, or an empty list if there is none. */
export const findAccountFaults = (books: Accounts): string[] => [
  ...findAllocationFaults(books),
  ...findBalanceFaults(books),
  ...findBankFaults(books),
];

/** Loads the documents that the checks need. Call it when the product is idle, so that the documents are consistent. */
export async function loadLedgerAccounts(
  db: Db,
  postings?: readonly PostingDoc[],
): Promise<Accounts> {
  const payments = await db
    .collection<{ _id: string; subject: { id: string } }>("payments")
    .find({}, { projection: { subject: 1 } })
    .toArray();
  return {
    accounts: await accounts(db).find().toArray(),
    invoices: await invoices(db)
      .find({ kind: "invoice", number: { $type: "string" }, soldBy: { $exists: false } })
      .toArray(),
    items: await items(db).find().toArray(),
    allocations: await allocations(db).find().toArray(),
    transfers: await transfers(db).find().toArray(),
    postings: postings ?? (await db.collection<PostingDoc>(POSTINGS).find().toArray()),
    subjects: new Map(payments.map(({ _id, subject }) => [_id, subject.id])),
  };
}

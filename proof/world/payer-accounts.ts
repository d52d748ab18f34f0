/** Reconciles payer accounts with the ledger, and the ledger's bank account with the statements. */
import type { Db } from "mongodb";
import type { TransferDoc } from "../../services/billing/bank-files/model.ts";
import { transfers } from "../../services/billing/bank-files/repository.ts";
import {
  computeOutstanding,
  type InvoiceDoc,
} from "../../services/billing/invoices/model.ts";
import { invoices } from "../../services/billing/invoices/repository.ts";
import { POSTINGS, type PostingDoc } from "../../services/billing/ledger/postings.ts";
import type { AccountDoc } from "../../services/billing/payers/account.ts";
import type { AllocationDoc, ItemDoc } from "../../services/billing/payers/item.ts";
import {
  accounts,
  allocations,
  items,
} from "../../services/billing/payers/repository.ts";

export interface Accounts {
  accounts: readonly AccountDoc[];
  /** Issued ones, without credit notes and providers' sales. */
  invoices: readonly InvoiceDoc[];
  items: readonly ItemDoc[];
  allocations: readonly AllocationDoc[];
  transfers: readonly TransferDoc[];
  postings: readonly PostingDoc[];
  /** The id of each payment's booking, quote or invoice, by the payment's id. */
  subjects: ReadonlyMap<string, string>;
}

/** Sums that must each come to 0. */
class Sums extends Map<string, number> {
  add(key: string, amount: number): void {
    this.set(key, (this.get(key) ?? 0) + amount);
  }
  faults(text: (key: string, amount: number) => string): string[] {
    return [...this].flatMap(([key, amount]) => (amount === 0 ? [] : text(key, amount)));
  }
}

const owedOf = ({ side }: ItemDoc, amount: number): number =>
  side === "debt" ? amount : -amount;

/** Nothing is paid or used beyond its amount, and only within one account. */
export function allocationFaults({
  invoices,
  items,
  allocations,
}: Pick<Accounts, "invoices" | "items" | "allocations">): string[] {
  const sums = new Sums();
  const owners = new Map([...invoices, ...items].map((one) => [one._id, one.accountId]));
  for (const { _id, paid } of invoices) sums.add(_id, paid);
  for (const { _id, amount, takenBack, open } of items)
    sums.add(_id, amount - takenBack - open);
  for (const { itemId, target, amount } of allocations)
    for (const id of [itemId, target.id]) sums.add(id, -amount);
  return [
    ...sums.faults((id, amount) => `The allocations of ${id} are off by ${amount}.`),
    ...[
      ...invoices.filter((one) => computeOutstanding(one) < 0),
      ...items.filter(({ open }) => open < 0),
    ].map(({ _id }) => `${_id} is allocated beyond its amount.`),
    ...allocations
      .filter(({ itemId, target, accountId }) =>
        [itemId, target.id].some((id) => owners.get(id) !== accountId),
      )
      .map(({ _id }) => `The allocation ${_id} leaves its account.`),
  ];
}

/** A payer's balance in the ledger is their open debts less their credit, apart from what is prepaid for a sale. */
function balanceFaults({
  accounts,
  invoices,
  items,
  postings,
  subjects,
}: Accounts): string[] {
  const owners = new Map(
    accounts.flatMap(({ _id, buildingId, ledgers, earlier }) => [
      ...ledgers.map((one) => [`${buildingId}/receivable:${one}`, _id] as const),
      ...earlier.map((one) => [one, _id] as const),
    ]),
  );
  const added = new Map(
    accounts.flatMap(({ _id, addedPostings = [] }) =>
      addedPostings.map((one) => [one, _id] as const),
    ),
  );
  const onAccount = new Set(invoices.map(({ subject }) => subject.id));
  const sums = new Sums();
  for (const { _id, account, buildingId, subject, cause, currency, amount } of postings) {
    const isSale =
      ["booking", "quote"].includes(subject.type) && !onAccount.has(subject.id);
    if (!account.startsWith("receivable:") || isSale) continue;
    const owner =
      added.get(_id) ?? owners.get(subject.id) ?? owners.get(`${buildingId}/${account}`);
    sums.add(`${owner ?? `nobody (${cause})`} in ${currency}`, amount);
  }
  for (const one of invoices)
    sums.add(`${one.accountId} in ${one.currency}`, -computeOutstanding(one));
  for (const item of items) {
    const { kind, paymentId, amount, takenBack, open } = item;
    const isOfSale =
      kind === "return" && !onAccount.has(subjects.get(paymentId ?? "") ?? "");
    const posted = isOfSale ? amount - takenBack : 0;
    sums.add(`${item.accountId} in ${item.currency}`, posted - owedOf(item, open));
  }
  return sums.faults(
    (key, amount) => `The ledger has ${amount} more than the account ${key}.`,
  );
}

/** The bank account has moved by the statements' entries, and by what was recorded and is in no statement yet. */
function bankFaults({ transfers, items, postings }: Accounts): string[] {
  const sums = new Sums();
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
  } of transfers) {
    // A payout has an entry of its own.
    const isPayout = confirms.length > 0 && parts.length === 0;
    if (status !== "new" && !isPayout)
      sums.add(`bank:${buildingId} in ${currency}`, -amount);
  }
  for (const item of items) {
    const { buildingId, currency, way, isManual, transferId, amount, takenBack } = item;
    if (isManual && transferId === null && (way === "transfer" || way === "cheque"))
      sums.add(`bank:${buildingId} in ${currency}`, owedOf(item, amount - takenBack));
  }
  return sums.faults(
    (key, amount) => `The ledger has ${amount} more on ${key} than the bank.`,
  );
}

/** Describes each inconsistency; empty if there are none. Pure. */
export const accountFaults = (all: Accounts): string[] => [
  ...allocationFaults(all),
  ...balanceFaults(all),
  ...bankFaults(all),
];

/** Call this when the product is idle. */
export async function readAccounts(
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

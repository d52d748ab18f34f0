/** Carries out decisions about transfers, whether a person or the matching has made them, and saves them together. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { bank, outgoing } from "../accounts.ts";
import { reverseReceipts } from "../books/repository.ts";
import type { InvoiceDoc } from "../invoicing/model.ts";
import { INVOICES } from "../invoicing/repository.ts";
import { type Entry, postEntries } from "../ledger.ts";
import { changed, receivableOf, union } from "../payers/account.ts";
import { upToDate } from "../payers/adopt.ts";
import { Book, Shelf } from "../payers/book.ts";
import { closeBook } from "../payers/close.ts";
import { type ItemDoc, netOf, newItem, signed } from "../payers/item.ts";
import {
  loadAccounts,
  loadAllocations,
  loadInto,
  loadItems,
  replacing,
} from "../payers/load.ts";
import { ITEMS } from "../payers/repository.ts";
import { type Decided, entryOfArrival, entryOfDecision } from "./book.ts";
import type { Expected } from "./expected.ts";
import type { Part } from "./matching.ts";
import type { TransferDoc } from "./model.ts";
import { TRANSFERS } from "./repository.ts";

export class Desk {
  readonly book: Book;
  readonly transfers = new Shelf<TransferDoc>();
  readonly #tx: Tx<"billing">;
  readonly #arrivals: Entry[] = [];
  /** An entry about an item names the first invoice that this pays, which is known only at the end. */
  readonly #decisions: { transfer: TransferDoc; decided: Decided; itemId?: string }[] =
    [];

  constructor(tx: Tx<"billing">) {
    this.#tx = tx;
    this.book = new Book(tx.now);
  }

  static async release(tx: Tx<"billing">, id: string): Promise<TransferDoc> {
    const desk = new Desk(tx);
    await loadInto(tx, TRANSFERS, desk.transfers, { _id: id });
    await desk.release(id);
    await desk.close();
    return desk.transfers.get(id);
  }

  /** Every decision begins with this, so a new transfer is posted exactly once. */
  #change(id: string, changes: Partial<TransferDoc>): TransferDoc {
    const before = this.transfers.get(id);
    const stamp = { version: before.version + 1, updatedAt: this.book.now };
    const transfer = this.transfers.put({ ...before, ...changes, ...stamp });
    if (before.status === "new") this.#arrivals.push(entryOfArrival(transfer));
    else if ((before.status === "outgoing") !== (transfer.status === "outgoing")) {
      const isSpent = transfer.status === "outgoing";
      const { buildingId, amount } = transfer;
      const decided: Decided = {
        what: isSpent ? "spent" : "released",
        account: outgoing(buildingId),
        amount: isSpent ? amount : -amount,
      };
      this.#decisions.push({ transfer, decided });
    }
    return transfer;
  }

  /** Leaves it to a person. */
  wait(id: string, held?: TransferDoc["held"]): void {
    this.#change(id, { status: "open", ...(held && { held }) });
  }

  /** It concerns no payer. */
  ignore(id: string): void {
    this.#change(id, {
      status: this.transfers.get(id).amount > 0 ? "ignored" : "outgoing",
    });
  }

  /** A credit becomes receipts of the accounts, a debit repayments. The book has the accounts and invoices. */
  assign(id: string, parts: readonly Part[]): void {
    const { book } = this;
    const transfer = this.#change(id, {
      status: "matched",
      invoiceId: parts.flatMap(({ invoiceIds }) => invoiceIds)[0] ?? null,
      parts: parts.map(({ accountId, amount }) => ({ accountId, amount })),
    });
    const { buildingId, currency, day, iban } = transfer;
    const isCredit = transfer.amount > 0;
    for (const [part, { accountId, amount, invoiceIds }] of parts.entries()) {
      const about = { _id: newId(), buildingId, accountId, currency, amount, day, iban };
      const item = newItem(
        {
          ...about,
          ...(!isCredit && { kind: "repayment", side: "debt" }),
          way: "transfer",
          transferId: id,
        },
        book.now,
      );
      book.add(item, invoiceIds);
      const what = isCredit ? "matched" : "repaid";
      const decided = {
        what,
        ...this.#payerOf(item),
        amount: signed(item),
        part,
      } as const;
      this.#decisions.push({ transfer, decided, itemId: item._id });
      this.#learn(accountId, iban);
    }
  }

  /** The ledger has this money already, so the statement's entry is taken off the bank account again. */
  async confirm(id: string, expected: readonly Expected[]): Promise<void> {
    const { book } = this;
    const confirms = expected.map((one) => one.id);
    const parts = expected.flatMap(({ accountId, amount }) =>
      accountId ? { accountId, amount: Math.abs(amount) } : [],
    );
    const transfer = this.#change(id, { status: "matched", confirms, parts });
    const { buildingId, amount, iban } = transfer;
    const decided = { what: "confirmed", account: bank(buildingId), amount } as const;
    this.#decisions.push({ transfer, decided });
    if (parts.length === 0) return;
    for (const item of await loadItems(this.#tx, book, { _id: { $in: confirms } })) {
      book.items.put({ ...item, transferId: id, iban });
      this.#learn(item.accountId, iban);
    }
  }

  /** A debit takes back a credit: its receipts are undone, and what they have paid is open again. */
  async takeBack(debitId: string, creditId: string): Promise<void> {
    const items = await this.#itemsOf(creditId);
    this.#change(creditId, { status: "returned", invoiceId: null, pairId: debitId });
    const parts = items.map(({ accountId, amount }) => ({ accountId, amount }));
    const debit = this.#change(debitId, { status: "matched", pairId: creditId, parts });
    for (const [index, item] of items.entries())
      this.#undo(debit, "returned", item, index);
    const manual = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
    if (manual.length > 0) await reverseReceipts(this.#tx, manual);
  }

  /** Undoes the decision. Of a credit and the debit that took it back, both wait again. */
  async release(id: string): Promise<void> {
    const { book } = this;
    const { pairId, confirms = [], buildingId, amount } = this.transfers.get(id);
    const open = {
      status: "open" as const,
      invoiceId: null,
      parts: [],
      confirms: [],
      pairId: null,
    };
    if (pairId) {
      await loadInto(this.#tx, TRANSFERS, this.transfers, { _id: pairId });
      for (const one of [id, pairId]) this.#change(one, open);
      return;
    }
    const items = await this.#itemsOf(id);
    const transfer = this.#change(id, open);
    if (confirms.length > 0) {
      const decided = {
        what: "released",
        account: bank(buildingId),
        amount: -amount,
      } as const;
      this.#decisions.push({ transfer, decided });
    }
    for (const [index, item] of items.entries()) {
      if (!item.isManual) this.#undo(transfer, "released", item, index);
      book.items.put({ ...book.items.get(item._id), transferId: null, iban: null });
      await this.#unlearn(item);
    }
  }

  async close(): Promise<void> {
    const { book, transfers } = this;
    await closeBook(this.#tx, book);
    const paid = Map.groupBy(
      book.allocations.all.filter(
        ({ target, amount }) => amount > 0 && target.type === "invoice",
      ),
      ({ itemId }) => itemId,
    );
    const entries = this.#decisions.map(({ transfer, decided, itemId = "" }) => {
      const invoice = book.invoices.find(paid.get(itemId)?.[0]?.target.id ?? "");
      if (invoice && !decided.part)
        transfers.put({ ...transfers.get(transfer._id), invoiceId: invoice._id });
      return entryOfDecision(transfer, { subject: invoice?.subject, ...decided });
    });
    if (transfers.changed.length === 0) return;
    await this.#tx
      .collection<TransferDoc>(TRANSFERS)
      .bulkWrite(transfers.changed.map(replacing));
    await postEntries(this.#tx, [...this.#arrivals, ...entries]);
  }

  /** Loads a transfer's receipts or repayments with their accounts and allocations. */
  async #itemsOf(transferId: string): Promise<ItemDoc[]> {
    const [tx, { book }] = [this.#tx, this];
    const { invoiceId, parts, status } = this.transfers.get(transferId);
    if (status !== "matched") return [];
    if (invoiceId && !parts) {
      const invoices = tx.collection<InvoiceDoc>(INVOICES);
      await upToDate(tx, await invoices.find({ _id: invoiceId }).toArray());
    }
    await loadItems(tx, book, { transferId });
    const items = book.items.all.filter(
      (one) => one.transferId === transferId && netOf(one) > 0,
    );
    await loadAccounts(
      tx,
      book,
      items.map(({ accountId }) => accountId),
    );
    await loadAllocations(
      tx,
      book,
      items.map(({ _id }) => _id),
    );
    return items;
  }

  #undo(
    transfer: TransferDoc,
    what: Decided["what"],
    item: ItemDoc,
    index: number,
  ): void {
    const { book } = this;
    const { subject } =
      book.invoices.find(book.allocationsOf(item._id).at(-1)?.target.id ?? "") ?? {};
    book.takeBack(item._id);
    const decided = {
      what,
      ...this.#payerOf(item),
      amount: -signed(item),
      part: index,
      subject,
    };
    this.#decisions.push({ transfer, decided });
  }

  #payerOf({ accountId }: ItemDoc): { account: Decided["account"]; name: string } {
    const payer = this.book.accounts.get(accountId);
    return { account: receivableOf(payer), name: payer.name };
  }

  #learn(accountId: string, iban: string | null): void {
    const { accounts, now } = this.book;
    const account = accounts.get(accountId);
    if (iban && !account.ibans.includes(iban))
      accounts.put(changed(account, { ibans: union(account.ibans, [iban]) }, now));
  }

  /** A wrong match must not decide the next one. */
  async #unlearn({ accountId, iban, transferId }: ItemDoc): Promise<void> {
    if (!iban) return;
    const others = { accountId, iban, transferId: { $ne: transferId } };
    if (await this.#tx.collection<ItemDoc>(ITEMS).findOne(others)) return;
    const { accounts, now } = this.book;
    const account = accounts.get(accountId);
    const ibans = account.ibans.filter((one) => one !== iban);
    accounts.put(changed(account, { ibans }, now));
  }
}

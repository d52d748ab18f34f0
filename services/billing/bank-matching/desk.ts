/** Carries out decisions about transfers, whether a person or the matching has made them, and saves them together. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { TransferDoc } from "../bank-files/model.ts";
import { transfers } from "../bank-files/repository.ts";
import {
  loadNeighbours,
  loadUnbooked,
  shareDecisions,
  sumBooked,
} from "../bank-files/shared-account.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { isBankDebit, pairJob } from "../job-bills/debits.ts";
import { reopenBills } from "../job-bills/settle.ts";
import { bank, cash, outgoing } from "../ledger/accounts.ts";
import { type Entry, postEntries } from "../ledger/postings.ts";
import { receivableOf } from "../payers/account.ts";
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
import { restoreReceipts, reverseReceipts } from "../payers/receipts.ts";
import { type Decided, entryOfArrival, entryOfDecision } from "./entries.ts";
import type { Expected } from "./expected.ts";
import { forgetIban, learnIban } from "./learn-ibans.ts";
import type { Part } from "./matching.ts";
import { feeBetween } from "./returns.ts";

const UNDECIDED = {
  status: "open",
  invoiceId: null,
  parts: [],
  confirms: [],
  pairId: null,
} satisfies Partial<TransferDoc>;

export class Desk {
  readonly book: Book;
  readonly transfers = new Shelf<TransferDoc>();
  readonly #tx: Tx<"billing">;
  readonly #arrivals: Entry[] = [];
  /** How much of their money the changed transfers had booked before. */
  readonly #booked = new Map<string, number>();
  /** An entry about an item names the first invoice that this pays, which is known only at the end. */
  readonly #decisions: { transfer: TransferDoc; decided: Decided; itemId?: string }[] =
    [];

  constructor(tx: Tx<"billing">) {
    this.#tx = tx;
    this.book = new Book(tx.now);
  }

  static async release(tx: Tx<"billing">, id: string): Promise<TransferDoc> {
    const desk = new Desk(tx);
    await loadInto(tx, transfers, desk.transfers, { _id: id });
    const { doubt, amount } = desk.transfers.get(id);
    await desk.release(id);
    if (doubt?.reason === "booked_twice" && amount > 0) await desk.#giveWay(id);
    await desk.close();
    return desk.transfers.get(id);
  }

  /** Money that another building has booked too needs no new decision. */
  async #giveWay(id: string): Promise<void> {
    const transfer = this.transfers.get(id);
    const settings = await findSettings(this.#tx, transfer.buildingId);
    const neighbours = await loadNeighbours(this.#tx, settings);
    if ((await loadUnbooked(this.#tx, neighbours, [transfer]))(transfer) === 0)
      this.ignore(id, { held: "elsewhere" });
  }

  /** Every decision begins with this, so a new transfer is posted exactly once. */
  #change(id: string, changes: Partial<TransferDoc>): TransferDoc {
    const before = this.transfers.get(id);
    if (!this.#booked.has(id)) this.#booked.set(id, sumBooked(before));
    const stamp = { version: before.version + 1, updatedAt: this.book.now };
    const transfer = this.transfers.put({
      ...before,
      ...(before.doubt && { doubt: null }),
      ...changes,
      ...stamp,
    });
    if (before.status === "new") this.#arrivals.push(entryOfArrival(transfer));
    else if ((before.status === "outgoing") !== (transfer.status === "outgoing")) {
      if (transfer.status === "outgoing")
        this.#post(transfer, "spent", outgoing, transfer.amount);
      else this.#post(transfer, "released", outgoing, -transfer.amount);
    }
    return transfer;
  }

  /** Leaves it to a person. */
  wait(id: string, held?: TransferDoc["held"]): void {
    this.#change(id, { status: "open", ...(held && { held }) });
  }

  /** It concerns no payer of this building. */
  ignore(id: string, about: Pick<TransferDoc, "held" | "payoutId"> = {}): void {
    this.#change(id, {
      ...about,
      status: this.transfers.get(id).amount > 0 ? "ignored" : "outgoing",
    });
  }

  /** A credit becomes receipts of the accounts, a debit repayments. The book has the accounts and invoices. */
  assign(id: string, parts: readonly Part[], isSure = true): void {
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
      learnIban(book, item._id, isSure);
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
    const { amount, iban } = transfer;
    this.#post(transfer, "confirmed", bank, amount);
    if (parts.length === 0) return;
    for (const item of await loadItems(this.#tx, book, { _id: { $in: confirms } })) {
      book.items.put({ ...item, transferId: id, iban });
      learnIban(book, item._id, true);
    }
  }

  /** A credit is cash that was paid into the bank, a debit cash that was taken from it. */
  moveCash(id: string): void {
    const transfer = this.#change(id, { status: "matched", parts: [], isCash: true });
    this.#post(transfer, "cash", cash, transfer.amount);
  }

  /** A debit takes back a credit: its receipts are undone, and what they have paid is open again. A fee is an expense. */
  async takeBack(debitId: string, creditId: string): Promise<void> {
    const { book, transfers } = this;
    const items = await this.#itemsOf(creditId);
    const fee = feeBetween(transfers.get(debitId), transfers.get(creditId));
    this.#change(creditId, { status: "returned", invoiceId: null, pairId: debitId });
    const debit = this.#change(debitId, {
      status: "matched",
      pairId: creditId,
      parts: items.map(({ accountId, amount }) => ({ accountId, amount })),
      reopened: items.flatMap(({ _id }) =>
        book
          .allocationsOf(_id)
          .toReversed()
          .map(({ target }) => target.id),
      ),
      ...(fee > 0 && { fee }),
    });
    for (const [index, item] of items.entries()) {
      book.items.put({ ...item, returnedOn: debit.day });
      this.#undo(debit, "returned", item, index);
    }
    if (fee > 0) this.#post(debit, "fee", outgoing, -fee);
    const manual = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
    if (manual.length > 0) await reverseReceipts(this.#tx, manual);
  }

  /** Undoes the decision. Of a credit and the debit that took it back, both wait again. */
  async release(id: string): Promise<void> {
    const { book } = this;
    const { pairId, confirms = [], amount, isCash } = this.transfers.get(id);
    if (pairId) {
      await this.#undoReturn(id, pairId);
      return this.release(amount > 0 ? id : pairId);
    }
    const items = await this.#itemsOf(id);
    const transfer = this.#change(id, { ...UNDECIDED, ...(isCash && { isCash: false }) });
    if (confirms.length > 0) this.#post(transfer, "released", bank, -amount);
    if (isCash) this.#post(transfer, "released", cash, -amount);
    for (const [index, item] of items.entries()) {
      if (!item.isManual) this.#undo(transfer, "released", item, index);
      const matched = book.items.get(item._id);
      book.items.put({ ...matched, transferId: null, iban: null });
      await forgetIban(this.#tx, book, matched, transfer.name);
    }
  }

  /** Undoes the decision and the arrival. The other transfer of a return is as it was before the two were paired. */
  async withdraw(id: string): Promise<void> {
    const { status, pairId, amount, statementId } = this.transfers.get(id);
    if (status === "new") return;
    if (pairId) {
      await this.#undoReturn(id, pairId);
      const { pairId: _, ...unpaired } = this.transfers.get(pairId);
      this.transfers.put(unpaired);
    }
    for (const item of await this.#itemsOf(id))
      if (!item.isManual)
        this.book.items.put({ ...item, withdrawn: { transferId: id, statementId } });
    await this.release(id);
    this.#post(this.transfers.get(id), "withdrawn", bank, amount);
  }

  /** @throws BookedElsewhereError */
  async close(): Promise<void> {
    const { book, transfers: shelf } = this;
    await this.#share();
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
        shelf.put({ ...shelf.get(transfer._id), invoiceId: invoice._id });
      return entryOfDecision(transfer, { subject: invoice?.subject, ...decided });
    });
    if (shelf.changed.length === 0) return;
    await transfers(this.#tx).bulkWrite(shelf.changed.map(replacing));
    const all = [...this.#arrivals, ...entries];
    await postEntries(this.#tx, all);
    const unspent = this.#decisions.filter(
      ({ transfer, decided }) =>
        decided.what === "released" && decided.account === outgoing(transfer.buildingId),
    );
    if (unspent[0])
      await reopenBills(
        this.#tx,
        unspent[0].transfer.buildingId,
        unspent.map(({ transfer }) => transfer._id),
      );
    const spent = all.find(({ buildingId, lines }) => isBankDebit(buildingId, lines));
    if (spent) await this.#tx.schedule(pairJob(spent.buildingId, spent.cause));
  }

  async #share(): Promise<void> {
    const changes = [...this.#booked]
      .map(([id, before]) => ({ transfer: this.transfers.get(id), before }))
      .filter(({ transfer, before }) => sumBooked(transfer) !== before);
    if (!changes[0]) return;
    const settings = await findSettings(this.#tx, changes[0].transfer.buildingId);
    await shareDecisions(this.#tx, await loadNeighbours(this.#tx, settings), changes);
  }

  /** Moves an amount from `unallocated` to another account of the building. */
  #post(
    transfer: TransferDoc,
    what: Decided["what"],
    account: typeof bank,
    amount: number,
  ): void {
    const decided = { what, account: account(transfer.buildingId), amount };
    this.#decisions.push({ transfer, decided });
  }

  /** The opposite of `takeBack`: the debit waits, and the credit's receipts pay their invoices again. */
  async #undoReturn(id: string, pairId: string): Promise<void> {
    const [tx, { book, transfers: shelf }] = [this.#tx, this];
    await loadInto(tx, transfers, shelf, { _id: pairId });
    const [debitId, creditId] = shelf.get(id).amount < 0 ? [id, pairId] : [pairId, id];
    const { parts = [], reopened = [], fee } = shelf.get(debitId);
    // A credit that was returned more than once may have older receipts too.
    const items = (await loadItems(tx, book, { transferId: creditId }))
      .sort((a, b) => b.updatedAt.getTime() - a.updatedAt.getTime())
      .slice(0, parts.length);
    await loadAccounts(
      tx,
      book,
      items.map(({ accountId }) => accountId),
    );
    await loadInto(tx, invoices, book.invoices, { _id: { $in: reopened } });
    const paidAgain = reopened.flatMap((one) => book.invoices.find(one) ?? []);
    const transfer = this.#change(debitId, { ...UNDECIDED, ...(fee && { fee: 0 }) });
    this.#change(creditId, {
      status: items.length > 0 ? "matched" : "open",
      invoiceId: paidAgain[0]?._id ?? null,
      pairId: null,
    });
    if (fee) this.#post(transfer, "released", outgoing, fee);
    for (const [index, { returnedOn: _, ...item }] of items.entries()) {
      book.items.put(item);
      const amount = book.restore(item._id, item.amount);
      const [paid] = paidAgain.filter(({ _id }) => book.allocate(item._id, _id) > 0);
      const about = { ...this.#payerOf(item), amount, subject: paid?.subject };
      this.#decisions.push({
        transfer,
        decided: { what: "released", part: index + 1, ...about },
      });
    }
    const manual = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
    if (manual.length > 0) await restoreReceipts(tx, manual);
  }

  /** Loads a transfer's receipts or repayments with their accounts and allocations. */
  async #itemsOf(transferId: string): Promise<ItemDoc[]> {
    const [tx, { book }] = [this.#tx, this];
    const { invoiceId, parts, status } = this.transfers.get(transferId);
    if (status !== "matched") return [];
    if (invoiceId && !parts) {
      await upToDate(tx, await invoices(tx).find({ _id: invoiceId }).toArray());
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
    if (what === "returned") book.takeBack(item._id);
    else book.cancel(item._id);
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
}

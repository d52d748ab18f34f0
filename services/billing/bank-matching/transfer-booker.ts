/** Books the decisions about bank transfers, whether a manager or the automatic matching has made them. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { TransferDoc } from "../bank-files/model.ts";
import { transfers } from "../bank-files/repository.ts";
import {
  getBookedAmount,
  loadNeighbours,
  loadUnbookedAmounts,
  updateSharedCopies,
} from "../bank-files/shared-account.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { buildMatchBillsJob, isBankDebit } from "../job-bills/debits.ts";
import { reopenBills } from "../job-bills/settle.ts";
import { bank, cash, outgoing } from "../ledger/accounts.ts";
import { type Entry, postEntries } from "../ledger/postings.ts";
import { getReceivableAccount } from "../payers/account.ts";
import { AccountBook, DocumentCache } from "../payers/book.ts";
import { commitAccountBook } from "../payers/commit-book.ts";
import { getNetAmount, type ItemDoc, newItem, toSignedAmount } from "../payers/item.ts";
import {
  loadAccounts,
  loadAllocations,
  loadInto,
  loadItems,
  toReplaceOperation,
} from "../payers/load.ts";
import { ensureMigrated } from "../payers/migrate-invoices.ts";
import { restoreReceipts, reverseReceipts } from "../payers/receipts.ts";
import {
  buildArrivalEntry,
  buildDecisionEntry,
  type DecisionPosting,
} from "./entries.ts";
import { forgetIban, learnIban } from "./learn-ibans.ts";
import type { TransferPart } from "./matching.ts";
import type { RecordedPayment } from "./recorded-payments.ts";
import { computeReturnFee } from "./returns.ts";

const UNDECIDED_FIELDS = {
  status: "open",
  invoiceId: null,
  parts: [],
  confirms: [],
  pairId: null,
} satisfies Partial<TransferDoc>;

/**
 * Applies decisions about bank transfers in memory. `save` then writes the changed transfers, payer accounts and ledger
 * entries together.
 */
export class TransferBooker {
  readonly book: AccountBook;
  readonly transfers = new DocumentCache<TransferDoc>();
  readonly #tx: Tx<"billing">;
  readonly #arrivalEntries: Entry[] = [];
  /** For each changed transfer, by id, how much of its amount was booked before the first change. */
  readonly #bookedBefore = new Map<string, number>();
  /**
   * The postings that `save` turns into ledger entries. They are collected first, because the entry for a receipt
   * (`itemId`) names the first invoice that the receipt pays, which is known only at the end.
   */
  readonly #decisions: {
    transfer: TransferDoc;
    posting: DecisionPosting;
    itemId?: string;
  }[] = [];

  constructor(tx: Tx<"billing">) {
    this.#tx = tx;
    this.book = new AccountBook(tx.now);
  }

  static async release(tx: Tx<"billing">, id: string): Promise<TransferDoc> {
    const booker = new TransferBooker(tx);
    await loadInto(tx, transfers, booker.transfers, { _id: id });
    const { doubt, amount } = booker.transfers.get(id);
    await booker.release(id);
    if (doubt?.reason === "booked_twice" && amount > 0)
      await booker.#ignoreIfBookedElsewhere(id);
    await booker.save();
    return booker.transfers.get(id);
  }

  /**
   * Marks a released transfer as ignored if another building with the same bank account has booked all of it, so that
   * nobody is asked to decide it again.
   */
  async #ignoreIfBookedElsewhere(id: string): Promise<void> {
    const transfer = this.transfers.get(id);
    const settings = await findSettings(this.#tx, transfer.buildingId);
    const neighbours = await loadNeighbours(this.#tx, settings);
    if ((await loadUnbookedAmounts(this.#tx, neighbours, [transfer]))(transfer) === 0)
      this.ignore(id, { held: "elsewhere" });
  }

  /**
   * Changes a transfer in memory, and queues the ledger entry for a new transfer's arrival, or for a change to or from
   * the status `outgoing`. Every decision calls this method, so each new transfer is posted exactly once.
   */
  #updateTransfer(id: string, changes: Partial<TransferDoc>): TransferDoc {
    const before = this.transfers.get(id);
    if (!this.#bookedBefore.has(id)) this.#bookedBefore.set(id, getBookedAmount(before));
    const revision = { version: before.version + 1, updatedAt: this.book.now };
    const transfer = this.transfers.put({
      ...before,
      ...(before.doubt && { doubt: null }),
      ...changes,
      ...revision,
    });
    if (before.status === "new") this.#arrivalEntries.push(buildArrivalEntry(transfer));
    else if ((before.status === "outgoing") !== (transfer.status === "outgoing")) {
      if (transfer.status === "outgoing")
        this.#addPosting(transfer, "spent", outgoing, transfer.amount);
      else this.#addPosting(transfer, "released", outgoing, -transfer.amount);
    }
    return transfer;
  }

  /** Leaves the transfer open for a manager's decision, optionally with the reason in `held`. */
  leaveOpen(id: string, held?: TransferDoc["held"]): void {
    this.#updateTransfer(id, { status: "open", ...(held && { held }) });
  }

  /**
   * Marks a transfer as belonging to no payer of this building. A credit becomes `ignored`, and a debit becomes
   * `outgoing`.
   */
  ignore(id: string, reason: Pick<TransferDoc, "held" | "payoutId"> = {}): void {
    this.#updateTransfer(id, {
      ...reason,
      status: this.transfers.get(id).amount > 0 ? "ignored" : "outgoing",
    });
  }

  /**
   * Books a transfer on one or more payer accounts: a credit as receipts, and a debit as repayments. The accounts and
   * invoices of the parts must already be loaded into `book`.
   */
  assign(id: string, parts: readonly TransferPart[], isSure = true): void {
    const { book } = this;
    const transfer = this.#updateTransfer(id, {
      status: "matched",
      invoiceId: parts.flatMap(({ invoiceIds }) => invoiceIds)[0] ?? null,
      parts: parts.map(({ accountId, amount }) => ({ accountId, amount })),
    });
    const { buildingId, currency, day, iban } = transfer;
    const isCredit = transfer.amount > 0;
    for (const [part, { accountId, amount, invoiceIds }] of parts.entries()) {
      const itemFields = {
        _id: newId(),
        buildingId,
        accountId,
        currency,
        amount,
        day,
        iban,
      };
      const item = newItem(
        {
          ...itemFields,
          ...(!isCredit && { kind: "repayment", side: "debt" }),
          way: "transfer",
          transferId: id,
        },
        book.now,
      );
      book.add(item, invoiceIds);
      const what = isCredit ? "matched" : "repaid";
      const posting = {
        what,
        ...this.#describePayer(item),
        amount: toSignedAmount(item),
        part,
      } as const;
      this.#decisions.push({ transfer, posting, itemId: item._id });
      learnIban(book, item._id, isSure);
    }
  }

  /**
   * Confirms that a transfer is the same money as payments that were recorded earlier. The ledger's bank account has
   * that money already, so the transfer's own posting to the bank account is reversed.
   */
  async confirm(id: string, recordedPayments: readonly RecordedPayment[]): Promise<void> {
    const { book } = this;
    const confirms = recordedPayments.map((payment) => payment.id);
    const parts = recordedPayments.flatMap(({ accountId, amount }) =>
      accountId ? { accountId, amount: Math.abs(amount) } : [],
    );
    const transfer = this.#updateTransfer(id, { status: "matched", confirms, parts });
    const { amount, iban } = transfer;
    this.#addPosting(transfer, "confirmed", bank, amount);
    if (parts.length === 0) return;
    for (const item of await loadItems(this.#tx, book, { _id: { $in: confirms } })) {
      book.items.put({ ...item, transferId: id, iban });
      learnIban(book, item._id, true);
    }
  }

  /**
   * Books a transfer as the building's own cash. A credit is cash that was paid into the bank, and a debit is cash that
   * was withdrawn.
   */
  bookAsCash(id: string): void {
    const transfer = this.#updateTransfer(id, {
      status: "matched",
      parts: [],
      isCash: true,
    });
    this.#addPosting(transfer, "cash", cash, transfer.amount);
  }

  /**
   * Books a debit as the return of an earlier credit. The credit's receipts are undone, so the debts that they had paid
   * are open again. If the debit is larger than the credit, the difference is booked as a bank fee.
   */
  async bookReturn(debitId: string, creditId: string): Promise<void> {
    const { book, transfers } = this;
    const items = await this.#loadTransferItems(creditId);
    const fee = computeReturnFee(transfers.get(debitId), transfers.get(creditId));
    this.#updateTransfer(creditId, {
      status: "returned",
      invoiceId: null,
      pairId: debitId,
    });
    const debit = this.#updateTransfer(debitId, {
      status: "matched",
      pairId: creditId,
      parts: items.map(({ accountId, amount }) => ({ accountId, amount })),
      reopened: items.flatMap(({ _id }) =>
        book
          .listAllocations(_id)
          .toReversed()
          .map(({ target }) => target.id),
      ),
      ...(fee > 0 && { fee }),
    });
    for (const [index, item] of items.entries()) {
      book.items.put({ ...item, returnedOn: debit.day });
      this.#undoItem(debit, "returned", item, index);
    }
    if (fee > 0) this.#addPosting(debit, "fee", outgoing, -fee);
    const manualItemIds = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
    if (manualItemIds.length > 0) await reverseReceipts(this.#tx, manualItemIds);
  }

  /**
   * Undoes the decision about a transfer, which becomes open again. For a returned credit or the debit that reversed
   * it, both transfers become open.
   */
  async release(id: string): Promise<void> {
    const { book } = this;
    const { pairId, confirms = [], amount, isCash } = this.transfers.get(id);
    if (pairId) {
      await this.#undoReturn(id, pairId);
      return this.release(amount > 0 ? id : pairId);
    }
    const items = await this.#loadTransferItems(id);
    const transfer = this.#updateTransfer(id, {
      ...UNDECIDED_FIELDS,
      ...(isCash && { isCash: false }),
    });
    if (confirms.length > 0) this.#addPosting(transfer, "released", bank, -amount);
    if (isCash) this.#addPosting(transfer, "released", cash, -amount);
    for (const [index, item] of items.entries()) {
      if (!item.isManual) this.#undoItem(transfer, "released", item, index);
      const matchedItem = book.items.get(item._id);
      book.items.put({ ...matchedItem, transferId: null, iban: null });
      await forgetIban(this.#tx, book, matchedItem, transfer.name);
    }
  }

  /**
   * Undoes all ledger effects of a transfer whose statement is withdrawn, including its arrival on the bank account. If
   * the transfer is paired in a return, the other transfer is restored to its state before the pairing.
   */
  async withdraw(id: string): Promise<void> {
    const { status, pairId, amount, statementId } = this.transfers.get(id);
    if (status === "new") return;
    if (pairId) {
      await this.#undoReturn(id, pairId);
      const { pairId: _, ...unpairedTransfer } = this.transfers.get(pairId);
      this.transfers.put(unpairedTransfer);
    }
    for (const item of await this.#loadTransferItems(id))
      if (!item.isManual)
        this.book.items.put({ ...item, withdrawn: { transferId: id, statementId } });
    await this.release(id);
    this.#addPosting(this.transfers.get(id), "withdrawn", bank, amount);
  }

  /**
   * Writes the changed transfers and payer accounts, and posts the ledger entries.
   * @throws BookedElsewhereError if another building with the same bank account has booked the same money
   */
  async save(): Promise<void> {
    const { book, transfers: loadedTransfers } = this;
    await this.#updateOtherBuildings();
    await commitAccountBook(this.#tx, book);
    const allocationsByItem = Map.groupBy(
      book.allocations.all.filter(
        ({ target, amount }) => amount > 0 && target.type === "invoice",
      ),
      ({ itemId }) => itemId,
    );
    const entries = this.#decisions.map(({ transfer, posting, itemId = "" }) => {
      const invoice = book.invoices.find(
        allocationsByItem.get(itemId)?.[0]?.target.id ?? "",
      );
      if (invoice && !posting.part)
        loadedTransfers.put({
          ...loadedTransfers.get(transfer._id),
          invoiceId: invoice._id,
        });
      return buildDecisionEntry(transfer, { subject: invoice?.subject, ...posting });
    });
    if (loadedTransfers.changed.length === 0) return;
    await transfers(this.#tx).bulkWrite(loadedTransfers.changed.map(toReplaceOperation));
    const allEntries = [...this.#arrivalEntries, ...entries];
    await postEntries(this.#tx, allEntries);
    const releasedDebits = this.#decisions.filter(
      ({ transfer, posting }) =>
        posting.what === "released" && posting.account === outgoing(transfer.buildingId),
    );
    if (releasedDebits[0])
      await reopenBills(
        this.#tx,
        releasedDebits[0].transfer.buildingId,
        releasedDebits.map(({ transfer }) => transfer._id),
      );
    const debitEntry = allEntries.find(({ buildingId, lines }) =>
      isBankDebit(buildingId, lines),
    );
    if (debitEntry)
      await this.#tx.schedule(
        buildMatchBillsJob(debitEntry.buildingId, debitEntry.cause),
      );
  }

  async #updateOtherBuildings(): Promise<void> {
    const changes = [...this.#bookedBefore]
      .map(([id, before]) => ({ transfer: this.transfers.get(id), before }))
      .filter(({ transfer, before }) => getBookedAmount(transfer) !== before);
    if (!changes[0]) return;
    const settings = await findSettings(this.#tx, changes[0].transfer.buildingId);
    await updateSharedCopies(this.#tx, await loadNeighbours(this.#tx, settings), changes);
  }

  /**
   * Queues a ledger entry that moves an amount from `unallocated` (bank money that belongs to no payer yet) to another
   * account of the building.
   */
  #addPosting(
    transfer: TransferDoc,
    what: DecisionPosting["what"],
    account: typeof bank,
    amount: number,
  ): void {
    const posting = { what, account: account(transfer.buildingId), amount };
    this.#decisions.push({ transfer, posting });
  }

  /**
   * Undoes the return of a credit. The debit becomes open again, and the credit's receipts are restored and pay their
   * invoices again.
   */
  async #undoReturn(id: string, pairId: string): Promise<void> {
    const [tx, { book, transfers: loadedTransfers }] = [this.#tx, this];
    await loadInto(tx, transfers, loadedTransfers, { _id: pairId });
    const [debitId, creditId] =
      loadedTransfers.get(id).amount < 0 ? [id, pairId] : [pairId, id];
    const { parts = [], reopened: reopenedIds = [], fee } = loadedTransfers.get(debitId);
    // Take only the most recently changed receipts, because a credit that was returned more than once may have older
    // receipts too.
    const items = (await loadItems(tx, book, { transferId: creditId }))
      .sort((a, b) => b.updatedAt.getTime() - a.updatedAt.getTime())
      .slice(0, parts.length);
    await loadAccounts(
      tx,
      book,
      items.map(({ accountId }) => accountId),
    );
    await loadInto(tx, invoices, book.invoices, { _id: { $in: reopenedIds } });
    const invoicesToRepay = reopenedIds.flatMap(
      (invoiceId) => book.invoices.find(invoiceId) ?? [],
    );
    const transfer = this.#updateTransfer(debitId, {
      ...UNDECIDED_FIELDS,
      ...(fee && { fee: 0 }),
    });
    this.#updateTransfer(creditId, {
      status: items.length > 0 ? "matched" : "open",
      invoiceId: invoicesToRepay[0]?._id ?? null,
      pairId: null,
    });
    if (fee) this.#addPosting(transfer, "released", outgoing, fee);
    for (const [index, { returnedOn: _, ...item }] of items.entries()) {
      book.items.put(item);
      const amount = book.restore(item._id, item.amount);
      const [paidInvoice] = invoicesToRepay.filter(
        ({ _id }) => book.allocate(item._id, _id) > 0,
      );
      const postingFields = {
        ...this.#describePayer(item),
        amount,
        subject: paidInvoice?.subject,
      };
      this.#decisions.push({
        transfer,
        posting: { what: "released", part: index + 1, ...postingFields },
      });
    }
    const manualItemIds = items.flatMap(({ _id, isManual }) => (isManual ? _id : []));
    if (manualItemIds.length > 0) await restoreReceipts(tx, manualItemIds);
  }

  /**
   * Loads the receipts or repayments that a matched transfer is booked as, together with their payer accounts and
   * allocations.
   */
  async #loadTransferItems(transferId: string): Promise<ItemDoc[]> {
    const [tx, { book }] = [this.#tx, this];
    const { invoiceId, parts, status } = this.transfers.get(transferId);
    if (status !== "matched") return [];
    if (invoiceId && !parts) {
      await ensureMigrated(tx, await invoices(tx).find({ _id: invoiceId }).toArray());
    }
    await loadItems(tx, book, { transferId });
    const items = book.items.all.filter(
      (item) => item.transferId === transferId && getNetAmount(item) > 0,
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

  #undoItem(
    transfer: TransferDoc,
    what: DecisionPosting["what"],
    item: ItemDoc,
    index: number,
  ): void {
    const { book } = this;
    const { subject } =
      book.invoices.find(book.listAllocations(item._id).at(-1)?.target.id ?? "") ?? {};
    if (what === "returned") book.takeBack(item._id);
    else book.cancel(item._id);
    const posting = {
      what,
      ...this.#describePayer(item),
      amount: -toSignedAmount(item),
      part: index,
      subject,
    };
    this.#decisions.push({ transfer, posting });
  }

  #describePayer({ accountId }: ItemDoc): {
    account: DecisionPosting["account"];
    name: string;
  } {
    const payer = this.book.accounts.get(accountId);
    return { account: getReceivableAccount(payer), name: payer.name };
  }
}

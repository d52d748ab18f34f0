/** Books the decisions about bank transfers, whether a manager or the automatic matching has made them. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { bank, cash, outgoing } from "../../books/ledger/accounts.ts";
import { type Entry, postEntries } from "../../books/ledger/postings.ts";
import { getReceivableAccount } from "../../books/payers/account.ts";
import { AccountBook, DocumentCache } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import {
  getNetAmount,
  type ItemDoc,
  newItem,
  toSignedAmount,
} from "../../books/payers/item.ts";
import {
  loadAccounts,
  loadAllocations,
  loadInto,
  loadItems,
  toReplaceOperation,
} from "../../books/payers/load.ts";
import { restoreReceipts, reverseReceipts } from "../../books/payers/receipts.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  getBookedAmount,
  loadBuildingsWithSameIban,
  loadUnbookedAmounts,
  updateSharedCopies,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { buildMatchBillsJob, isBankDebit } from "../job-bills/debits.ts";
import { reopenBills } from "../job-bills/settle.ts";
import {
  buildDecisionEntry,
  buildNewTransferEntry,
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
  readonly accountBook: AccountBook;
  readonly transfers = new DocumentCache<TransferDoc>();
  readonly #tx: Tx<"billing">;
  readonly #newTransferEntries: Entry[] = [];
  /** For each changed transfer, by id, how much of its amount was booked before the first change. */
  readonly #previousBookedAmounts = new Map<string, number>();
  /**
   * The postings that `save` turns into ledger entries. They wait until then because a receipt's ledger entry must name
   * the first invoice that the receipt (`itemId`) pays, and that invoice is known only after all allocations.
   */
  readonly #pendingPostings: {
    transfer: TransferDoc;
    posting: DecisionPosting;
    itemId?: string;
  }[] = [];

  constructor(tx: Tx<"billing">) {
    this.#tx = tx;
    this.accountBook = new AccountBook(tx.now);
  }

  static async undoAndSave(tx: Tx<"billing">, id: string): Promise<TransferDoc> {
    const booker = new TransferBooker(tx);
    await loadInto(tx, transfers, booker.transfers, { _id: id });
    const { doubt, amount } = booker.transfers.get(id);
    await booker.undoDecision(id);
    if (doubt?.reason === "booked_twice" && amount > 0)
      await booker.#ignoreIfBookedElsewhere(id);
    await booker.save();
    return booker.transfers.get(id);
  }

  /**
   * Marks a reopened transfer as ignored if another building with the same bank account has booked all of it, so that
   * no manager is asked to decide about it again.
   */
  async #ignoreIfBookedElsewhere(id: string): Promise<void> {
    const transfer = this.transfers.get(id);
    const settings = await findSettings(this.#tx, transfer.buildingId);
    const otherBuildings = await loadBuildingsWithSameIban(this.#tx, settings);
    if ((await loadUnbookedAmounts(this.#tx, otherBuildings, [transfer]))(transfer) === 0)
      this.ignore(id, { held: "elsewhere" });
  }

  /**
   * Changes a transfer in memory. If the transfer is new, this also queues the ledger entry that posts it to the bank
   * account. If it enters or leaves the status `outgoing` (money spent), this queues the posting for that change. Every
   * decision calls this method, so each new transfer is posted exactly once.
   */
  #updateTransfer(id: string, changes: Partial<TransferDoc>): TransferDoc {
    const previousTransfer = this.transfers.get(id);
    if (!this.#previousBookedAmounts.has(id))
      this.#previousBookedAmounts.set(id, getBookedAmount(previousTransfer));
    const revision = {
      version: previousTransfer.version + 1,
      updatedAt: this.accountBook.now,
    };
    const transfer = this.transfers.put({
      ...previousTransfer,
      ...(previousTransfer.doubt && { doubt: null }),
      ...changes,
      ...revision,
    });
    if (previousTransfer.status === "new")
      this.#newTransferEntries.push(buildNewTransferEntry(transfer));
    else if (
      (previousTransfer.status === "outgoing") !==
      (transfer.status === "outgoing")
    ) {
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
   * invoices of the parts must already be loaded into `accountBook`.
   */
  assign(id: string, parts: readonly TransferPart[], isSure = true): void {
    const { accountBook } = this;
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
        accountBook.now,
      );
      accountBook.add(item, invoiceIds);
      const kind = isCredit ? "matched" : "repaid";
      const posting = {
        what: kind,
        ...this.#describePayer(item),
        amount: toSignedAmount(item),
        part,
      } as const;
      this.#pendingPostings.push({ transfer, posting, itemId: item._id });
      learnIban(accountBook, item._id, isSure);
    }
  }

  /**
   * Links a transfer to payments that were recorded before the statement arrived. Those payments were already posted to
   * the ledger's bank account, so the transfer's own posting is reversed to avoid counting the money twice.
   */
  async confirm(id: string, recordedPayments: readonly RecordedPayment[]): Promise<void> {
    const { accountBook } = this;
    const confirmedIds = recordedPayments.map((payment) => payment.id);
    const parts = recordedPayments.flatMap(({ accountId, amount }) =>
      accountId ? { accountId, amount: Math.abs(amount) } : [],
    );
    const transfer = this.#updateTransfer(id, {
      status: "matched",
      confirms: confirmedIds,
      parts,
    });
    const { amount, iban } = transfer;
    this.#addPosting(transfer, "confirmed", bank, amount);
    if (parts.length === 0) return;
    for (const item of await loadItems(this.#tx, accountBook, {
      _id: { $in: confirmedIds },
    })) {
      accountBook.items.put({ ...item, transferId: id, iban });
      learnIban(accountBook, item._id, true);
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
    const { accountBook, transfers } = this;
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
        accountBook
          .listAllocations(_id)
          .toReversed()
          .map(({ target }) => target.id),
      ),
      ...(fee > 0 && { fee }),
    });
    for (const [index, item] of items.entries()) {
      accountBook.items.put({ ...item, returnedOn: debit.day });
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
  async undoDecision(id: string): Promise<void> {
    const { accountBook } = this;
    const { pairId, confirms = [], amount, isCash } = this.transfers.get(id);
    if (pairId) {
      await this.#undoReturn(id, pairId);
      return this.undoDecision(amount > 0 ? id : pairId);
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
      const matchedItem = accountBook.items.get(item._id);
      accountBook.items.put({ ...matchedItem, transferId: null, iban: null });
      await forgetIban(this.#tx, accountBook, matchedItem, transfer.name);
    }
  }

  /**
   * Undoes all ledger entries of a transfer because its statement is withdrawn (imported by mistake), including the
   * posting to the bank account. If the transfer is a reversal or a reversed credit, its counterpart is restored to its
   * state before the two were paired.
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
        this.accountBook.items.put({
          ...item,
          withdrawn: { transferId: id, statementId },
        });
    await this.undoDecision(id);
    this.#addPosting(this.transfers.get(id), "withdrawn", bank, amount);
  }

  /**
   * Writes the changed transfers and payer accounts, and posts the ledger entries.
   * @throws BookedElsewhereError if another building with the same bank account has booked the same money
   */
  async save(): Promise<void> {
    const { accountBook, transfers: loadedTransfers } = this;
    await this.#updateOtherBuildings();
    await commitAccountBook(this.#tx, accountBook);
    const allocationsByItem = Map.groupBy(
      accountBook.allocations.all.filter(
        ({ target, amount }) => amount > 0 && target.type === "invoice",
      ),
      ({ itemId }) => itemId,
    );
    const entries = this.#pendingPostings.map(({ transfer, posting, itemId = "" }) => {
      const invoice = accountBook.invoices.find(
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
    const allEntries = [...this.#newTransferEntries, ...entries];
    await postEntries(this.#tx, allEntries);
    const releasedDebits = this.#pendingPostings.filter(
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
    const changes = [...this.#previousBookedAmounts]
      .map(([id, previousAmount]) => ({
        transfer: this.transfers.get(id),
        before: previousAmount,
      }))
      .filter(
        ({ transfer, before: previousAmount }) =>
          getBookedAmount(transfer) !== previousAmount,
      );
    if (!changes[0]) return;
    const settings = await findSettings(this.#tx, changes[0].transfer.buildingId);
    await updateSharedCopies(
      this.#tx,
      await loadBuildingsWithSameIban(this.#tx, settings),
      changes,
    );
  }

  /**
   * Queues a ledger entry that moves an amount from `unallocated` (bank money that belongs to no payer yet) to another
   * account of the building.
   */
  #addPosting(
    transfer: TransferDoc,
    kind: DecisionPosting["what"],
    account: typeof bank,
    amount: number,
  ): void {
    const posting = { what: kind, account: account(transfer.buildingId), amount };
    this.#pendingPostings.push({ transfer, posting });
  }

  /**
   * Undoes the return of a credit. The debit becomes open again, and the credit's receipts are restored and pay their
   * invoices again.
   */
  async #undoReturn(id: string, pairId: string): Promise<void> {
    const [tx, { accountBook, transfers: loadedTransfers }] = [this.#tx, this];
    await loadInto(tx, transfers, loadedTransfers, { _id: pairId });
    const [debitId, creditId] =
      loadedTransfers.get(id).amount < 0 ? [id, pairId] : [pairId, id];
    const { parts = [], reopened: reopenedIds = [], fee } = loadedTransfers.get(debitId);
    // Take only the most recently changed receipts, because a credit that was returned more than once may have older
    // receipts too.
    const items = (await loadItems(tx, accountBook, { transferId: creditId }))
      .sort((a, b) => b.updatedAt.getTime() - a.updatedAt.getTime())
      .slice(0, parts.length);
    await loadAccounts(
      tx,
      accountBook,
      items.map(({ accountId }) => accountId),
    );
    await loadInto(tx, invoices, accountBook.invoices, { _id: { $in: reopenedIds } });
    const invoicesToRepay = reopenedIds.flatMap(
      (invoiceId) => accountBook.invoices.find(invoiceId) ?? [],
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
      accountBook.items.put(item);
      const amount = accountBook.restore(item._id, item.amount);
      const [paidInvoice] = invoicesToRepay.filter(
        ({ _id }) => accountBook.allocate(item._id, _id) > 0,
      );
      const postingFields = {
        ...this.#describePayer(item),
        amount,
        subject: paidInvoice?.subject,
      };
      this.#pendingPostings.push({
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
    const [tx, { accountBook }] = [this.#tx, this];
    if (this.transfers.get(transferId).status !== "matched") return [];
    await loadItems(tx, accountBook, { transferId });
    const items = accountBook.items.all.filter(
      (item) => item.transferId === transferId && getNetAmount(item) > 0,
    );
    await loadAccounts(
      tx,
      accountBook,
      items.map(({ accountId }) => accountId),
    );
    await loadAllocations(
      tx,
      accountBook,
      items.map(({ _id }) => _id),
    );
    return items;
  }

  #undoItem(
    transfer: TransferDoc,
    kind: DecisionPosting["what"],
    item: ItemDoc,
    index: number,
  ): void {
    const { accountBook } = this;
    const { subject } =
      accountBook.invoices.find(
        accountBook.listAllocations(item._id).at(-1)?.target.id ?? "",
      ) ?? {};
    if (kind === "returned") accountBook.takeBack(item._id);
    else accountBook.cancel(item._id);
    const posting = {
      what: kind,
      ...this.#describePayer(item),
      amount: -toSignedAmount(item),
      part: index,
      subject,
    };
    this.#pendingPostings.push({ transfer, posting });
  }

  #describePayer({ accountId }: ItemDoc): {
    account: DecisionPosting["account"];
    name: string;
  } {
    const payer = this.accountBook.accounts.get(accountId);
    return { account: getReceivableAccount(payer), name: payer.name };
  }
}

import type { Tx } from "#backbone";
import { type bank, outgoing } from "../../books/ledger/accounts.ts";
import { type Entry, postEntries } from "../../books/ledger/postings.ts";
import { AccountBook, DocumentCache } from "../../books/payers/book.ts";
import { commitAccountBook } from "../../books/payers/commit-book.ts";
import { toReplaceOperation } from "../../books/payers/load.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import {
  getBookedAmount,
  loadBuildingsWithSameIban,
  updateSharedCopies,
} from "../../documents/bank-files/shared-account.ts";
import { findSettings } from "../../documents/invoices/repository.ts";
import { buildMatchBillsJob, isBankDebit } from "../job-bills/debits.ts";
import { reopenBills } from "../job-bills/settle.ts";
import {
  buildDecisionEntry,
  buildNewTransferEntry,
  type DecisionPosting,
} from "./entries.ts";

/**
 * Collects the changes of decisions about bank transfers in memory. `save` then writes the changed transfers, payer
 * accounts and ledger entries together.
 */
export class TransferBooker {
  readonly accountBook: AccountBook;
  readonly transfers = new DocumentCache<TransferDoc>();
  readonly tx: Tx<"billing">;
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
    itemId: string;
  }[] = [];

  constructor(tx: Tx<"billing">) {
    this.tx = tx;
    this.accountBook = new AccountBook(tx.now);
  }

  /**
   * Changes a transfer in memory. If the transfer is new, this also queues the ledger entry that posts it to the bank
   * account. If it enters or leaves the status `outgoing` (money spent), this queues the posting for that change. Every
   * decision calls this method, so each new transfer is posted exactly once.
   */
  update(id: string, changes: Partial<TransferDoc>): TransferDoc {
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
        this.move(transfer, "spent", outgoing, transfer.amount);
      else this.move(transfer, "released", outgoing, -transfer.amount);
    }
    return transfer;
  }

  /** Leaves the transfer open for a manager's decision, optionally with the reason in `held`. */
  leaveOpen(id: string, held?: TransferDoc["held"]): void {
    this.update(id, { status: "open", ...(held && { held }) });
  }

  /**
   * Marks a transfer as belonging to no payer of this building. A credit becomes `ignored`, and a debit becomes
   * `outgoing`.
   */
  ignore(id: string, reason: Pick<TransferDoc, "held" | "payoutId"> = {}): void {
    this.update(id, {
      ...reason,
      status: this.transfers.get(id).amount > 0 ? "ignored" : "outgoing",
    });
  }

  /**
   * Writes the changed transfers and payer accounts, and posts the ledger entries.
   * @throws BookedElsewhereError if another building with the same bank account has booked the same money
   */
  async save(): Promise<void> {
    const { accountBook, transfers: loadedTransfers } = this;
    await this.#updateOtherBuildings();
    await commitAccountBook(this.tx, accountBook);
    const allocationsByItem = Map.groupBy(
      accountBook.allocations.all.filter(
        ({ target, amount }) => amount > 0 && target.type === "invoice",
      ),
      ({ itemId }) => itemId,
    );
    const entries = this.#pendingPostings.map(({ transfer, posting, itemId }) => {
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
    await transfers(this.tx).bulkWrite(loadedTransfers.changed.map(toReplaceOperation));
    const allEntries = [...this.#newTransferEntries, ...entries];
    await postEntries(this.tx, allEntries);
    const releasedDebits = this.#pendingPostings.filter(
      ({ transfer, posting }) =>
        posting.what === "released" && posting.account === outgoing(transfer.buildingId),
    );
    if (releasedDebits[0])
      await reopenBills(
        this.tx,
        releasedDebits[0].transfer.buildingId,
        releasedDebits.map(({ transfer }) => transfer._id),
      );
    const debitEntry = allEntries.find(({ buildingId, lines }) =>
      isBankDebit(buildingId, lines),
    );
    if (debitEntry)
      await this.tx.schedule(buildMatchBillsJob(debitEntry.buildingId, debitEntry.cause));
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
    const settings = await findSettings(this.tx, changes[0].transfer.buildingId);
    await updateSharedCopies(
      this.tx,
      await loadBuildingsWithSameIban(this.tx, settings),
      changes,
    );
  }

  /**
   * Queues a ledger entry that moves an amount from `unallocated` (bank money that belongs to no payer yet) to another
   * account of the building.
   */
  move(
    transfer: TransferDoc,
    kind: DecisionPosting["what"],
    account: typeof bank,
    amount: number,
  ): void {
    this.post(transfer, { what: kind, account: account(transfer.buildingId), amount });
  }

  /** Queues a ledger entry. `itemId` is the receipt or repayment that it books. */
  post(transfer: TransferDoc, posting: DecisionPosting, itemId = ""): void {
    this.#pendingPostings.push({ transfer, posting, itemId });
  }
}

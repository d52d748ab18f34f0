import type { Tx } from "#backbone";
import { type bank, outgoing } from "../../books/ledger/accounts.ts";
import type { Entry } from "../../books/ledger/postings.ts";
import { getReceivableAccount } from "../../books/payers/account.ts";
import { AccountBook, DocumentCache } from "../../books/payers/book.ts";
import type { ItemDoc } from "../../books/payers/item.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { getBookedAmount } from "../../documents/bank-files/shared-account.ts";
import { buildNewTransferEntry, type DecisionPosting } from "./entries.ts";

/**
 * Collects the changes of decisions about bank transfers in memory. decisions.ts books with it, undo.ts undoes, and
 * `saveDecisions` writes the changed transfers, payer accounts and ledger entries together.
 */
export class TransferBooker {
  readonly accountBook: AccountBook;
  readonly transfers = new DocumentCache<TransferDoc>();
  readonly tx: Tx<"billing">;
  readonly newTransferEntries: Entry[] = [];
  /** For each changed transfer, by id, how much of its amount was booked before the first change. */
  readonly previousBookedAmounts = new Map<string, number>();
  /** The ids of the records that a transfer has begun or ceased to confirm. */
  readonly relinkedRecordIds: string[] = [];
  /**
   * The postings that become ledger entries when they are saved. They wait until then because a receipt's entry must
   * name the first invoice that the receipt (`itemId`) pays, and that invoice is known only after all allocations.
   */
  readonly pendingPostings: {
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
    if (!this.previousBookedAmounts.has(id))
      this.previousBookedAmounts.set(id, getBookedAmount(previousTransfer));
    if (changes.confirms)
      this.relinkedRecordIds.push(
        ...(previousTransfer.confirms ?? []),
        ...changes.confirms,
      );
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
      this.newTransferEntries.push(buildNewTransferEntry(transfer));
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
    this.pendingPostings.push({ transfer, posting, itemId });
  }

  /** Returns the ledger account and the name of the payer to whom a receipt or repayment belongs. */
  describePayer({ accountId }: ItemDoc): {
    account: DecisionPosting["account"];
    name: string;
  } {
    const payer = this.accountBook.accounts.get(accountId);
    return { account: getReceivableAccount(payer), name: payer.name };
  }
}

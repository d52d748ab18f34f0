/**
 * The "book" is an in-memory unit of work for some payer accounts: their invoices, their other items such as receipts,
 * and the allocations that say which money pays which debt. Only this code moves money between them. The book knows
 * only what was loaded into it, and tracks its changes, so that any number of payments can be saved with a few database
 * commands. This file does not access the database.
 */
import { newId } from "#backbone/basics";
import { revise } from "#shared/revise";
import {
  applyCredit,
  applyPayment,
  computeOutstanding,
  findOwedSince,
  type InvoiceDoc,
} from "../../documents/invoices/model.ts";
import type { AccountDoc } from "./account.ts";
import { type AllocationDoc, getNetAmount, type ItemDoc } from "./item.ts";

/**
 * Holds documents by id, and tracks which of them have changed. Loading never overwrites a document that is already
 * present.
 */
export class DocumentCache<D extends { _id: string }> {
  readonly #docs = new Map<string, D>();
  readonly #changedIds = new Set<string>();
  readonly #newIds = new Set<string>();

  load(docs: readonly D[]): void {
    for (const doc of docs) if (!this.#docs.has(doc._id)) this.#docs.set(doc._id, doc);
  }
  put(doc: D): D {
    if (!this.#docs.has(doc._id)) this.#newIds.add(doc._id);
    this.#docs.set(doc._id, doc);
    this.#changedIds.add(doc._id);
    return doc;
  }
  /** Returns whether the document was put here without having been loaded. */
  isNew(id: string): boolean {
    return this.#newIds.has(id);
  }
  find(id: string): D | undefined {
    return this.#docs.get(id);
  }
  /**
   * Returns a loaded document.
   * @throws Error if the document was not loaded, which is a programming error
   */
  get(id: string): D {
    const doc = this.#docs.get(id);
    if (!doc) throw new Error(`${id} was not loaded.`);
    return doc;
  }
  get all(): D[] {
    return [...this.#docs.values()];
  }
  get changed(): D[] {
    return [...this.#changedIds].map((id) => this.get(id));
  }
}

/** Something that a payer owes: an invoice, or an account item such as an opening balance. */
export interface Debt {
  target: AllocationDoc["target"];
  accountId: string | undefined;
  currency: string;
  open: number;
  /** A key that sorts older debts first. */
  ageKey: string;
}

const invoiceToDebt = (invoice: InvoiceDoc): Debt => ({
  target: { type: "invoice", id: invoice._id },
  accountId: invoice.accountId,
  currency: invoice.currency,
  open:
    invoice.kind === "invoice" && invoice.number !== null
      ? computeOutstanding(invoice)
      : 0,
  ageKey: `${findOwedSince(invoice)?.toISOString()} ${invoice._id}`,
});

const toAgeKey = ({ day, _id }: ItemDoc): string => `${day} ${_id}`;
const compareKeys = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const itemToDebt = (item: ItemDoc): Debt => ({
  target: { type: "item", id: item._id },
  accountId: item.accountId,
  currency: item.currency,
  open: item.side === "debt" ? item.open : 0,
  ageKey: toAgeKey(item),
});

const AUTOMATIC = { isAutomatic: true };

export class AccountBook {
  readonly accounts = new DocumentCache<AccountDoc>();
  readonly invoices = new DocumentCache<InvoiceDoc>();
  readonly items = new DocumentCache<ItemDoc>();
  /** The allocations of money to debts. An allocation whose amount is 0 is deleted when the book is saved. */
  readonly allocations = new DocumentCache<AllocationDoc>();
  readonly now: Date;
  /** The ids of the items whose net amount has changed, because they were added, reversed or restored. */
  readonly movedItemIds = new Set<string>();
  /** The ids of the debts that had been paid by items that are now cancelled. */
  readonly reopenedDebtIds = new Set<string>();
  /**
   * The ids of the credits and debts that have newly become available for matching. `settle` pays a debt from a credit
   * only if at least one of the two is in this set.
   */
  readonly #unsettledIds = new Set<string>();

  constructor(now: Date) {
    this.now = now;
  }

  getDebt(id: string): Debt {
    const invoice = this.invoices.find(id);
    return invoice ? invoiceToDebt(invoice) : itemToDebt(this.items.get(id));
  }

  /** Returns the loaded debts that are not fully paid, oldest first. */
  listOpenDebts(): Debt[] {
    return [...this.invoices.all.map(invoiceToDebt), ...this.items.all.map(itemToDebt)]
      .filter(({ open }) => open > 0)
      .sort((a, b) => compareKeys(a.ageKey, b.ageKey));
  }

  /** Returns the loaded items that have credit left, oldest first. */
  listCredits(): ItemDoc[] {
    return this.items.all
      .filter(({ side, open }) => side === "credit" && open > 0)
      .sort((a, b) => compareKeys(toAgeKey(a), toAgeKey(b)));
  }

  /**
   * Adds a receipt or a debt.
   * @param invoiceIds the invoices that a receipt pays before any other debt
   */
  add(item: ItemDoc, invoiceIds: readonly string[] = []): void {
    this.items.put(item);
    this.movedItemIds.add(item._id);
    this.markForSettlement(item._id);
    for (const id of invoiceIds) this.allocate(item._id, id);
  }

  /** Marks a credit item or a debt as newly open, so that the next call of `settle` tries to allocate it. */
  markForSettlement(id: string): void {
    this.#unsettledIds.add(id);
  }

  /**
   * Pays as much of a debt as possible from an item's credit, up to `maxAmount`. Both must have the same account and
   * currency.
   * @returns the allocated amount
   */
  allocate(
    itemId: string,
    debtId: string,
    maxAmount = Number.POSITIVE_INFINITY,
    options: Pick<AllocationDoc, "isAutomatic"> = {},
  ): number {
    const { side, open, accountId, currency } = this.items.get(itemId);
    const debt = this.getDebt(debtId);
    const amount = Math.min(maxAmount, open, debt.open);
    const isSameAccount = debt.accountId === accountId && debt.currency === currency;
    if (side !== "credit" || !isSameAccount || amount <= 0) return 0;
    const metadata = { version: 1, createdAt: this.now, updatedAt: this.now };
    const fields = { accountId, itemId, target: debt.target, amount, currency };
    this.#applyAllocation(
      this.allocations.put({ _id: newId(), ...fields, ...options, ...metadata }),
      amount,
    );
    return amount;
  }

  /**
   * Undoes all or part of an allocation (a credit's payment of a debt), and returns the undone amount. Neither the
   * credit nor the debt is passed to `markForSettlement`, because `settle` would then match them again.
   */
  undo(allocationId: string, maxAmount = Number.POSITIVE_INFINITY): number {
    const allocation = this.allocations.get(allocationId);
    const amount = Math.min(maxAmount, allocation.amount);
    if (amount <= 0) return 0;
    this.allocations.put({
      ...this.#withNextVersion(allocation),
      amount: allocation.amount - amount,
    });
    this.#applyAllocation(allocation, -amount);
    return amount;
  }

  /**
   * Reverses all or part of an item, for example when a payment is refunded. Money that has not paid any debt is taken
   * first. Then the item's allocations to debts are undone, newest first, so they must be loaded.
   * @param lastInvoiceId an invoice whose allocation is undone only after all others
   * @returns the reversed amount, which is at most what is left of the item
   */
  takeBack(
    itemId: string,
    maxAmount = Number.POSITIVE_INFINITY,
    lastInvoiceId?: string,
  ): number {
    const amount = Math.min(maxAmount, getNetAmount(this.items.get(itemId)));
    if (amount <= 0) return 0;
    const isLast = ({ target }: AllocationDoc): number =>
      Number(target.id === lastInvoiceId);
    for (const allocation of this.#sortForUndo(itemId).sort(
      (a, b) => isLast(a) - isLast(b),
    ))
      if (this.undo(allocation._id, amount - this.items.get(itemId).open) > 0)
        this.markForSettlement(
          allocation.itemId === itemId ? allocation.target.id : allocation.itemId,
        );
    this.#addTakenBack(itemId, amount);
    return amount;
  }

  /**
   * Takes back an item that was a mistake, or a part of it, and records which debts the item had paid.
   * @returns the amount that was taken back
   */
  cancel(itemId: string, maxAmount?: number): number {
    for (const { target } of this.listAllocations(itemId))
      this.reopenedDebtIds.add(target.id);
    return this.takeBack(itemId, maxAmount);
  }

  /** Moves an automatic allocation to another debt, up to that debt's open amount. */
  redirect(allocationId: string, debtId: string): void {
    const amount = this.undo(allocationId, this.getDebt(debtId).open);
    this.allocate(this.allocations.get(allocationId).itemId, debtId, amount, AUTOMATIC);
  }

  /**
   * Restores up to `maxAmount` of what `takeBack` has taken from an item.
   * @returns the restored amount
   */
  restore(itemId: string, maxAmount: number): number {
    const amount = Math.min(maxAmount, this.items.get(itemId).takenBack);
    if (amount <= 0) return 0;
    this.#addTakenBack(itemId, -amount);
    this.markForSettlement(itemId);
    return amount;
  }

  /**
   * Applies a credit note's amount to an invoice. The invoice's allocations must be loaded.
   * @throws NotIssuedError, CreditAboveRestError
   */
  credit(invoiceId: string, amount: number): void {
    this.invoices.put(applyCredit(this.invoices.get(invoiceId), amount, this.now));
    this.releaseOverpayment(invoiceId);
  }

  /**
   * Undoes allocations until the invoice is no longer overpaid. Write-offs are undone first, and any money that is
   * freed becomes credit.
   */
  releaseOverpayment(invoiceId: string): void {
    if (computeOutstanding(this.invoices.get(invoiceId)) >= 0) return;
    for (const { _id, itemId } of this.#sortForUndo(invoiceId))
      if (this.undo(_id, -computeOutstanding(this.invoices.get(invoiceId))) > 0)
        this.markForSettlement(itemId);
  }

  /** Returns the allocations from or to an item or invoice, newest first. */
  listAllocations(id: string): AllocationDoc[] {
    return this.allocations.all
      .filter(
        ({ itemId, target, amount }) => amount > 0 && [itemId, target.id].includes(id),
      )
      .sort((a, b) => compareKeys(b._id, a._id));
  }

  /**
   * Returns the ids of the payer accounts for which `settle` needs more data. An account with new credit needs its open
   * debts loaded, and an account with a new debt needs its credit loaded.
   */
  listAccountsToLoad(): { debtAccountIds: string[]; creditAccountIds: string[] } {
    const listAccountIds = (entries: readonly { accountId: string | undefined }[]) => [
      ...new Set(entries.flatMap(({ accountId }) => accountId ?? [])),
    ];
    return {
      debtAccountIds: listAccountIds(
        this.listCredits().filter(({ _id }) => this.#unsettledIds.has(_id)),
      ),
      creditAccountIds: listAccountIds(
        this.listOpenDebts().filter(({ target }) => this.#unsettledIds.has(target.id)),
      ),
    };
  }

  /** Allocates credit automatically: new credit pays the oldest debts, and new debts are paid from the oldest credit. */
  settle(): void {
    const debts = Map.groupBy(this.listOpenDebts(), ({ accountId }) => accountId);
    for (const { _id, accountId } of this.listCredits())
      for (const { target } of debts.get(accountId) ?? []) {
        if (this.items.get(_id).open === 0) break;
        if (this.#unsettledIds.has(_id) || this.#unsettledIds.has(target.id))
          this.allocate(_id, target.id, Number.POSITIVE_INFINITY, AUTOMATIC);
      }
    this.#unsettledIds.clear();
  }

  #isWriteOff(itemId: string): boolean {
    return this.items.get(itemId).kind === "write_off";
  }

  /**
   * Returns the allocations in the order in which they are undone. Write-offs come first, so that a smaller debt
   * reduces its write-off before it frees any money.
   */
  #sortForUndo(id: string): AllocationDoc[] {
    const rank = ({ itemId }: AllocationDoc): number =>
      this.#isWriteOff(itemId) ? 0 : 1;
    return this.listAllocations(id).sort((a, b) => rank(a) - rank(b));
  }

  #withNextVersion<D extends { version: number; updatedAt: Date }>(doc: D): D {
    return revise(doc, this.now);
  }

  #addTakenBack(itemId: string, amount: number): void {
    this.movedItemIds.add(itemId);
    const item = this.#withNextVersion(this.items.get(itemId));
    this.items.put({
      ...item,
      open: item.open - amount,
      takenBack: item.takenBack + amount,
    });
  }

  #applyAllocation({ itemId, target }: AllocationDoc, amount: number): void {
    for (const id of target.type === "item" ? [itemId, target.id] : [itemId]) {
      const item = this.#withNextVersion(this.items.get(id));
      this.items.put({ ...item, open: item.open - amount });
    }
    if (target.type === "item") return;
    const invoice = applyPayment(this.invoices.get(target.id), amount, this.now);
    this.invoices.put({
      ...invoice,
      allocated: (invoice.allocated ?? 0) + amount,
      ...(this.#isWriteOff(itemId) && { writtenOff: (invoice.writtenOff ?? 0) + amount }),
    });
  }
}

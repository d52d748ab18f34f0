/**
 * The invoices, items and allocations of some accounts in memory, and the only code that moves money between them. It
 * knows only what was loaded into it (load.ts), and remembers what has changed, so that any number of payments cost the
 * same few commands. Pure.
 */
import { newId } from "#backbone/basics";
import { revise } from "#shared/revise";
import {
  credit,
  findOwedSince,
  type InvoiceDoc,
  receive,
  restOf,
} from "../invoices/model.ts";
import type { AccountDoc } from "./account.ts";
import { type AllocationDoc, type ItemDoc, netOf } from "./item.ts";

/** Documents by id. What was changed is never replaced by what is loaded. */
export class Shelf<D extends { _id: string }> {
  readonly #all = new Map<string, D>();
  readonly #changed = new Set<string>();

  load(docs: readonly D[]): void {
    for (const doc of docs) if (!this.#all.has(doc._id)) this.#all.set(doc._id, doc);
  }
  put(doc: D): D {
    this.#all.set(doc._id, doc);
    this.#changed.add(doc._id);
    return doc;
  }
  find(id: string): D | undefined {
    return this.#all.get(id);
  }
  /** @throws Error if it was not loaded, which is a programming error */
  get(id: string): D {
    const doc = this.#all.get(id);
    if (!doc) throw new Error(`${id} was not loaded.`);
    return doc;
  }
  get all(): D[] {
    return [...this.#all.values()];
  }
  get changed(): D[] {
    return [...this.#changed].map((id) => this.get(id));
  }
}

/** An invoice, or an item that is a debt. */
export interface Debt {
  target: AllocationDoc["target"];
  accountId: string | undefined;
  currency: string;
  open: number;
  /** Sorts the oldest first. */
  age: string;
}

const debtOfInvoice = (invoice: InvoiceDoc): Debt => ({
  target: { type: "invoice", id: invoice._id },
  accountId: invoice.accountId,
  currency: invoice.currency,
  open: invoice.kind === "invoice" && invoice.number !== null ? restOf(invoice) : 0,
  age: `${findOwedSince(invoice)?.toISOString()} ${invoice._id}`,
});

const ageOf = ({ day, _id }: ItemDoc): string => `${day} ${_id}`;
const byAge = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const debtOfItem = (item: ItemDoc): Debt => ({
  target: { type: "item", id: item._id },
  accountId: item.accountId,
  currency: item.currency,
  open: item.side === "debt" ? item.open : 0,
  age: ageOf(item),
});

const AUTOMATIC = { isAutomatic: true };

export class Book {
  readonly accounts = new Shelf<AccountDoc>();
  readonly invoices = new Shelf<InvoiceDoc>();
  readonly items = new Shelf<ItemDoc>();
  /** One with the amount 0 is deleted when the book is saved. */
  readonly allocations = new Shelf<AllocationDoc>();
  readonly now: Date;
  /** The ids of the items that were added, taken back or restored. */
  readonly moved = new Set<string>();
  /** The ids of the debts that cancelled receipts had paid. */
  readonly reopened = new Set<string>();
  /** Items, invoices and debts that have become open, and that `settle` offers to each other. */
  readonly #fresh = new Set<string>();

  constructor(now: Date) {
    this.now = now;
  }

  debt(id: string): Debt {
    const invoice = this.invoices.find(id);
    return invoice ? debtOfInvoice(invoice) : debtOfItem(this.items.get(id));
  }

  /** The open ones, oldest first. */
  debts(): Debt[] {
    return [...this.invoices.all.map(debtOfInvoice), ...this.items.all.map(debtOfItem)]
      .filter(({ open }) => open > 0)
      .sort((a, b) => byAge(a.age, b.age));
  }

  /** The items with credit left, oldest first. */
  credits(): ItemDoc[] {
    return this.items.all
      .filter(({ side, open }) => side === "credit" && open > 0)
      .sort((a, b) => byAge(ageOf(a), ageOf(b)));
  }

  /** Adds a receipt or a debt. @param invoiceIds what a receipt pays before anything else */
  add(item: ItemDoc, invoiceIds: readonly string[] = []): void {
    this.items.put(item);
    this.moved.add(item._id);
    this.offer(item._id);
    for (const id of invoiceIds) this.allocate(item._id, id);
  }

  /** Lets `settle` use an item's credit, or pay an invoice or debt. */
  offer(id: string): void {
    this.#fresh.add(id);
  }

  /** Applies as much as both have open, within one account and currency. @returns the amount */
  allocate(
    itemId: string,
    debtId: string,
    most = Number.POSITIVE_INFINITY,
    how: Pick<AllocationDoc, "isAutomatic"> = {},
  ): number {
    const { side, open, accountId, currency } = this.items.get(itemId);
    const debt = this.debt(debtId);
    const amount = Math.min(most, open, debt.open);
    const fits = debt.accountId === accountId && debt.currency === currency;
    if (side !== "credit" || !fits || amount <= 0) return 0;
    const stamp = { version: 1, createdAt: this.now, updatedAt: this.now };
    const about = { accountId, itemId, target: debt.target, amount, currency };
    this.#move(
      this.allocations.put({ _id: newId(), ...about, ...how, ...stamp }),
      amount,
    );
    return amount;
  }

  /** Opens both sides again, and offers neither: somebody who undoes an allocation does not want it back at once. */
  undo(allocationId: string, most = Number.POSITIVE_INFINITY): number {
    const before = this.allocations.get(allocationId);
    const amount = Math.min(most, before.amount);
    if (amount <= 0) return 0;
    this.allocations.put({ ...this.#next(before), amount: before.amount - amount });
    this.#move(before, -amount);
    return amount;
  }

  /**
   * Takes back an item, or a part: first what is open of it, then its allocations, the newest first. Needs those loaded.
   * @param lastId the invoice that is reopened last
   * @returns how much was taken, which is never more than is left of the item
   */
  takeBack(itemId: string, most = Number.POSITIVE_INFINITY, lastId?: string): number {
    const amount = Math.min(most, netOf(this.items.get(itemId)));
    if (amount <= 0) return 0;
    const isLast = ({ target }: AllocationDoc): number => Number(target.id === lastId);
    for (const one of this.#sortForUndo(itemId).sort((a, b) => isLast(a) - isLast(b)))
      if (this.undo(one._id, amount - this.items.get(itemId).open) > 0)
        this.offer(one.itemId === itemId ? one.target.id : one.itemId);
    this.#shrink(itemId, amount);
    return amount;
  }

  /** Takes back an item that was a mistake, or a part. @returns the amount */
  cancel(itemId: string, most?: number): number {
    for (const { target } of this.allocationsOf(itemId)) this.reopened.add(target.id);
    return this.takeBack(itemId, most);
  }

  /** Moves as much of an automatic allocation as another debt has open. */
  redirect(allocationId: string, debtId: string): void {
    const amount = this.undo(allocationId, this.debt(debtId).open);
    this.allocate(this.allocations.get(allocationId).itemId, debtId, amount, AUTOMATIC);
  }

  /** The opposite of `takeBack`. @returns how much was given back */
  restore(itemId: string, most: number): number {
    const amount = Math.min(most, this.items.get(itemId).takenBack);
    if (amount <= 0) return 0;
    this.#shrink(itemId, -amount);
    this.offer(itemId);
    return amount;
  }

  /** Applies a credit note. Needs the invoice's allocations loaded. @throws NotIssuedError, CreditAboveRestError */
  credit(invoiceId: string, amount: number): void {
    this.invoices.put(credit(this.invoices.get(invoiceId), amount, this.now));
    this.trim(invoiceId);
  }

  /** Turns what an invoice was paid too much into credit, after giving up what was written off. */
  trim(invoiceId: string): void {
    if (restOf(this.invoices.get(invoiceId)) >= 0) return;
    for (const { _id, itemId } of this.#sortForUndo(invoiceId))
      if (this.undo(_id, -restOf(this.invoices.get(invoiceId))) > 0) this.offer(itemId);
  }

  /** Those from or to an item or invoice, the newest first. */
  allocationsOf(id: string): AllocationDoc[] {
    return this.allocations.all
      .filter(
        ({ itemId, target, amount }) => amount > 0 && [itemId, target.id].includes(id),
      )
      .sort((a, b) => byAge(b._id, a._id));
  }

  /** The accounts whose open debts, and those whose credit, `settle` needs loaded. */
  needs(): { debts: string[]; credits: string[] } {
    const accountsOf = (some: readonly { accountId: string | undefined }[]) => [
      ...new Set(some.flatMap(({ accountId }) => accountId ?? [])),
    ];
    return {
      debts: accountsOf(this.credits().filter(({ _id }) => this.#fresh.has(_id))),
      credits: accountsOf(
        this.debts().filter(({ target }) => this.#fresh.has(target.id)),
      ),
    };
  }

  /** New credit pays the oldest debts, and new debts take the oldest credit. */
  settle(): void {
    const debts = Map.groupBy(this.debts(), ({ accountId }) => accountId);
    for (const { _id, accountId } of this.credits())
      for (const { target } of debts.get(accountId) ?? []) {
        if (this.items.get(_id).open === 0) break;
        if (this.#fresh.has(_id) || this.#fresh.has(target.id))
          this.allocate(_id, target.id, Number.POSITIVE_INFINITY, AUTOMATIC);
      }
    this.#fresh.clear();
  }

  #isWriteOff(itemId: string): boolean {
    return this.items.get(itemId).kind === "write_off";
  }

  /** When a debt shrinks, its write-offs go before any money is freed. */
  #sortForUndo(id: string): AllocationDoc[] {
    const rank = ({ itemId }: AllocationDoc): number =>
      this.#isWriteOff(itemId) ? 0 : 1;
    return this.allocationsOf(id).sort((a, b) => rank(a) - rank(b));
  }

  #next<D extends { version: number; updatedAt: Date }>(doc: D): D {
    return revise(doc, this.now);
  }

  #shrink(itemId: string, amount: number): void {
    this.moved.add(itemId);
    const item = this.#next(this.items.get(itemId));
    this.items.put({
      ...item,
      open: item.open - amount,
      takenBack: item.takenBack + amount,
    });
  }

  #move({ itemId, target }: AllocationDoc, amount: number): void {
    for (const id of target.type === "item" ? [itemId, target.id] : [itemId]) {
      const item = this.#next(this.items.get(id));
      this.items.put({ ...item, open: item.open - amount });
    }
    if (target.type === "item") return;
    const invoice = receive(this.invoices.get(target.id), amount, this.now);
    this.invoices.put({
      ...invoice,
      allocated: (invoice.allocated ?? 0) + amount,
      ...(this.#isWriteOff(itemId) && { writtenOff: (invoice.writtenOff ?? 0) + amount }),
    });
  }
}

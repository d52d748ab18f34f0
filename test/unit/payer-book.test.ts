/** The rules of allocation, of finding a payer's account, and of reading a transfer's text. */
import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import { newId } from "#backbone/basics";
import { issued, line, NOW } from "../../proof/world/invoice.ts";
import { allocationFaults } from "../../proof/world/payer-accounts.ts";
import type { TransferDoc } from "../../services/billing/bank-files/model.ts";
import { splitTransfer } from "../../services/billing/bank-matching/matching.ts";
import {
  findMentions,
  parseInvoiceNumbers,
} from "../../services/billing/bank-matching/mentions.ts";
import { pickReturnedCredit } from "../../services/billing/bank-matching/returns.ts";
import { extractReferences } from "../../services/billing/basics/reference.ts";
import {
  computeOutstanding,
  type InvoiceDoc,
} from "../../services/billing/invoices/model.ts";
import { numberToReference } from "../../services/billing/invoices/number.ts";
import type { Payer } from "../../services/billing/payers/account.ts";
import { AccountBook, type Debt } from "../../services/billing/payers/book.ts";
import { findOrOpenAccount } from "../../services/billing/payers/find.ts";
import { newItem } from "../../services/billing/payers/item.ts";

describe("a book", () => {
  const step = fc.record({
    what: fc.constantFrom(
      "invoice",
      "receipt",
      "debt",
      "note",
      "takeBack",
      "restore",
      "undo",
    ),
    accountId: fc.constantFrom("ann", "bob"),
    currency: fc.constantFrom("EUR", "EUR", "CHF"),
    amount: fc.integer({ min: 1, max: 900 }),
    pick: fc.nat(),
  });
  const sample = issued([line(1)]);

  it("never makes or loses money, and keeps it within an account and a currency", () => {
    const history = fc.property(
      fc.array(step, { maxLength: 40, size: "max" }),
      (steps) => {
        const book = new AccountBook(NOW);
        const ledger = new Map<string, number>();
        const post = (
          { accountId, currency }: { accountId?: string; currency: string },
          amount: number,
        ) =>
          ledger.set(
            accountId + currency,
            (ledger.get(accountId + currency) ?? 0) + amount,
          );
        for (const { what, amount, pick, ...owner } of steps) {
          const any = <T>(all: T[]): T[] => all.slice(pick % all.length).slice(0, 1);
          const about = { _id: newId(), ...owner };
          const item = { ...about, buildingId: "b", day: "2026-01-01", amount };
          const change = (move: (id: string) => number) =>
            any(book.items.all).map((one) =>
              post(one, (one.side === "debt" ? -1 : 1) * move(one._id)),
            );
          ({
            invoice() {
              book.markForSettlement(
                book.invoices.put({ ...sample, ...about, total: amount })._id,
              );
              post(owner, amount);
            },
            receipt() {
              book.add(
                newItem(item, NOW),
                any(book.invoices.all).map(({ _id }) => _id),
              );
              post(owner, -amount);
            },
            debt() {
              book.add(newItem({ ...item, side: "debt" }, NOW));
              post(owner, amount);
            },
            note() {
              for (const one of any(book.invoices.all)) {
                const most = Math.min(amount, one.total - one.credited);
                book.credit(one._id, most);
                post(one, -most);
              }
            },
            takeBack: () => change((id) => book.takeBack(id, amount)),
            restore: () => change((id) => -book.restore(id, amount)),
            undo: () =>
              any(book.allocations.all).map(({ _id }) => book.undo(_id, amount)),
          })[what]();
          book.settle();
        }
        const [invoices, items] = [book.invoices.all, book.items.all];
        expect(
          allocationFaults({ invoices, items, allocations: book.allocations.all }),
        ).toEqual([]);
        for (const invoice of invoices) post(invoice, -computeOutstanding(invoice));
        for (const one of items) post(one, one.side === "debt" ? -one.open : one.open);
        expect([...ledger.values()].filter((rest) => rest !== 0)).toEqual([]);
        const isUndone = steps.some(({ what }) => what === "undo");
        const waiting = new Set(
          book.listCredits().map((one) => one.accountId + one.currency),
        );
        const unpaid = book
          .listOpenDebts()
          .filter((one) => waiting.has(one.accountId + one.currency));
        expect(isUndone || unpaid.length === 0).toBe(true);
      },
    );
    fc.assert(history, { numRuns: 300 });
  });
});

describe("a payer without a login", () => {
  const ida: Payer = {
    payerId: null,
    ledger: null,
    name: "Ida Test",
    address: "Elm, 1",
    email: null,
    unitId: "1",
  };

  it.each<[string, Partial<Payer>, boolean]>([
    ["after a change of address", { address: "Oak" }, true],
    ["in another spelling", { name: " IDA  test" }, true],
    ["on an invoice for no flat", { unitId: null, address: "Oak" }, true],
    ["for a second flat at the same address", { unitId: "2" }, true],
    ["as a namesake in another flat", { unitId: "2", address: "Elm, 2" }, false],
    ["as the flat's buyer", { name: "Bea" }, false],
    ["as a login that calls itself so", { payerId: "u", ledger: "u" }, false],
  ])("%s", (_, other, isSame) => {
    const book = new AccountBook(NOW);
    const { _id } = findOrOpenAccount(book, "b", ida);
    expect(findOrOpenAccount(book, "b", { ...ida, ...other })._id === _id).toBe(isSame);
  });
});

describe("a transfer", () => {
  const debt = (id: string, open: number, accountId = "ann"): Debt => ({
    target: { type: "invoice", id },
    accountId,
    currency: "EUR",
    open,
    ageKey: id,
  });
  const [one, two] = [debt("one", 1_000), debt("two", 2_000)];
  const transfer = (more: Partial<TransferDoc>) =>
    ({
      _id: newId(),
      buildingId: "b",
      currency: "EUR",
      amount: 100,
      day: "2026-03-02",
      status: "matched",
      name: null,
      iban: null,
      text: "",
      references: extractReferences(more.text ?? ""),
      ...more,
    }) as TransferDoc;

  it("belongs to the payer of the invoice that it names, whatever it comes to and whoever sends it", () => {
    expect(
      splitTransfer(700, { namedInvoices: [one], accountIds: ["bob"], debts: [] }),
    ).toEqual([{ accountId: "ann", amount: 700, invoiceIds: ["one"] }]);
  });

  it("of a known payer prefers the one invoice that it fits; of an unknown one it waits", () => {
    const first = (amount: number, debts: Debt[], accountIds = ["ann"]) =>
      splitTransfer(amount, { namedInvoices: [], accountIds, debts })?.[0]?.invoiceIds;
    expect(first(2_000, [one, two])).toEqual(["two"]);
    expect(first(1_500, [one, two])).toEqual([]);
    expect(first(1_000, [one, debt("twin", 1_000)])).toEqual([]);
    expect(first(1_000, [], [])).toBeUndefined();
    expect(first(1_000, [one], ["ann", "bob"])).toBeUndefined();
  });

  it("names numbers as people type them", () => {
    expect(
      parseInvoiceNumbers(
        "Re. lime-2026-17, LIME 2026/18 und LIME2026-19; Hausgeld 03/2026",
      ),
    ).toEqual(["LIME-2026-17", "LIME-2026-18", "LIME-2026-19"]);
  });

  it("does not name an invoice whose reference or number is the beginning of the one it quotes", () => {
    const invoiceOf = (count: number) => {
      const number = `LIME-2026-${count}`;
      return {
        buildingId: "b",
        number,
        reference: numberToReference(number),
      } as InvoiceDoc;
    };
    const all = Array.from({ length: 2_000 }, (_, index) => invoiceOf(index + 1));
    const invoices = new Map(
      all.flatMap((one) =>
        [one.number, one.reference].map((word) => [`${word}`, [one]] as const),
      ),
    );
    const known = { invoices, neighbours: [], accountIds: [] };
    const wrong = all.filter((invoice) =>
      [`${invoice.reference} 2026`, `${invoice.reference}`.replace(/.{4}/g, "$& ")].some(
        (text) => {
          const { ownInvoices: own } = findMentions(transfer({ text }), known);
          return own.length !== 1 || own[0] !== invoice;
        },
      ),
    );
    expect(wrong).toEqual([]);
  });

  it("is taken back by a reversal that resembles it, unless two payers' do so equally", () => {
    const from = (accountId: string, more: Partial<TransferDoc>) =>
      transfer({ parts: [{ accountId, amount: 100 }], text: "Fee", ...more });
    const [january, march] = [
      from("ann", { iban: "A", day: "2026-01-02" }),
      from("ann", { iban: "A" }),
    ];
    const credits = [
      january,
      march,
      from("bob", { iban: "B" }),
      from("ann", { iban: "A", day: "2026-04-02" }),
    ];
    const debit = (more: Partial<TransferDoc>) =>
      transfer({ amount: -100, text: "Fee", ...more });
    expect(pickReturnedCredit(debit({ iban: "A" }), credits)).toBe(march);
    expect(pickReturnedCredit(debit({}), credits)).toBeUndefined();
    expect(pickReturnedCredit(debit({ iban: "C" }), credits)).toBeUndefined();
    expect(
      pickReturnedCredit(debit({ iban: "A", amount: -99 }), credits),
    ).toBeUndefined();
  });
});

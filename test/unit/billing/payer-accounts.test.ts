/** Tests allocating payments, finding a payer's account, and matching bank transfers. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { newId } from "#backbone/basics";
import { buildIssuedInvoice, buildLine, NOW } from "#harness/invoice";
import { findAllocationFaults } from "#harness/payer-accounts";
import type { Payer } from "../../../services/billing/books/payers/account.ts";
import { AccountBook, type Debt } from "../../../services/billing/books/payers/book.ts";
import { findOrOpenAccount } from "../../../services/billing/books/payers/find.ts";
import { newItem } from "../../../services/billing/books/payers/item.ts";
import type { TransferDoc } from "../../../services/billing/documents/bank-files/model.ts";
import { extractReferences } from "../../../services/billing/documents/basics/reference.ts";
import {
  computeOutstanding,
  type InvoiceDoc,
} from "../../../services/billing/documents/invoices/model.ts";
import { numberToReference } from "../../../services/billing/documents/invoices/number.ts";
import { splitTransfer } from "../../../services/billing/sources/bank-matching/matching.ts";
import {
  findMentions,
  parseInvoiceNumbers,
} from "../../../services/billing/sources/bank-matching/mentions.ts";
import { pickReturnedCredit } from "../../../services/billing/sources/bank-matching/returns.ts";

describe("AccountBook", () => {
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
  const sample = buildIssuedInvoice([buildLine(1)]);

  it("random operations never create or lose money, or move it between accounts or currencies", async () => {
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
          const pickOne = <T>(list: T[]): T[] =>
            list.slice(pick % list.length).slice(0, 1);
          const identity = { _id: newId(), ...owner };
          const item = { ...identity, buildingId: "b", day: "2026-01-01", amount };
          const change = (move: (id: string) => number) =>
            pickOne(book.items.all).map((target) =>
              post(target, (target.side === "debt" ? -1 : 1) * move(target._id)),
            );
          ({
            invoice() {
              book.markForSettlement(
                book.invoices.put({ ...sample, ...identity, total: amount })._id,
              );
              post(owner, amount);
            },
            receipt() {
              book.add(
                newItem(item, NOW),
                pickOne(book.invoices.all).map(({ _id }) => _id),
              );
              post(owner, -amount);
            },
            debt() {
              book.add(newItem({ ...item, side: "debt" }, NOW));
              post(owner, amount);
            },
            note() {
              for (const invoice of pickOne(book.invoices.all)) {
                const creditAmount = Math.min(amount, invoice.total - invoice.credited);
                book.credit(invoice._id, creditAmount);
                post(invoice, -creditAmount);
              }
            },
            takeBack: () => change((id) => book.takeBack(id, amount)),
            restore: () => change((id) => -book.restore(id, amount)),
            undo: () =>
              pickOne(book.allocations.all).map(({ _id }) => book.undo(_id, amount)),
          })[what]();
          book.settle();
        }
        const [invoices, items] = [book.invoices.all, book.items.all];
        expect(
          findAllocationFaults({ invoices, items, allocations: book.allocations.all }),
        ).toEqual([]);
        for (const invoice of invoices) post(invoice, -computeOutstanding(invoice));
        for (const entry of items)
          post(entry, entry.side === "debt" ? -entry.open : entry.open);
        expect([...ledger.values()].filter((rest) => rest !== 0)).toEqual([]);
        const isUndone = steps.some(({ what }) => what === "undo");
        const accountsWithCredit = new Set(
          book.listCredits().map((credit) => credit.accountId + credit.currency),
        );
        const unpaid = book
          .listOpenDebts()
          .filter((openDebt) =>
            accountsWithCredit.has(openDebt.accountId + openDebt.currency),
          );
        expect(isUndone || unpaid.length === 0).toBe(true);
      },
    );
    await fc.assert(history, { numRuns: 300 });
  });
});

describe("a payer without a user account", () => {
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
  ])("decides whether two payers share the same account: %s", (_, overrides, isSame) => {
    const book = new AccountBook(NOW);
    const { _id } = findOrOpenAccount(book, "b", ida);
    expect(findOrOpenAccount(book, "b", { ...ida, ...overrides })._id === _id).toBe(
      isSame,
    );
  });
});

describe("matching bank transfers", () => {
  const debt = (id: string, open: number, accountId = "ann"): Debt => ({
    target: { type: "invoice", id },
    accountId,
    currency: "EUR",
    open,
    ageKey: id,
  });
  const [smallDebt, largeDebt] = [debt("one", 1_000), debt("two", 2_000)];
  const transfer = (overrides: Partial<TransferDoc>) =>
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
      references: extractReferences(overrides.text ?? ""),
      ...overrides,
    }) as TransferDoc;

  it("a transfer goes to the payer of the invoice it names, whatever its amount or sender", () => {
    expect(
      splitTransfer(700, { namedInvoices: [smallDebt], accountIds: ["bob"], debts: [] }),
    ).toEqual([{ accountId: "ann", amount: 700, invoiceIds: ["one"] }]);
  });

  it("matches a known payer's transfer to their only invoice of that amount, and leaves an unknown payer's unmatched", () => {
    const findPreferredInvoices = (amount: number, debts: Debt[], accountIds = ["ann"]) =>
      splitTransfer(amount, { namedInvoices: [], accountIds, debts })?.[0]?.invoiceIds;
    expect(findPreferredInvoices(2_000, [smallDebt, largeDebt])).toEqual(["two"]);
    expect(findPreferredInvoices(1_500, [smallDebt, largeDebt])).toEqual([]);
    expect(findPreferredInvoices(1_000, [smallDebt, debt("twin", 1_000)])).toEqual([]);
    expect(findPreferredInvoices(1_000, [], [])).toBeUndefined();
    expect(findPreferredInvoices(1_000, [smallDebt], ["ann", "bob"])).toBeUndefined();
  });

  it("recognises invoice numbers in the forms that people type", () => {
    expect(
      parseInvoiceNumbers(
        "Re. lime-2026-17, LIME 2026/18 und LIME2026-19; Hausgeld 03/2026",
      ),
    ).toEqual(["LIME-2026-17", "LIME-2026-18", "LIME-2026-19"]);
  });

  it("does not match an invoice whose reference is only a prefix of the quoted one", () => {
    const createInvoice = (count: number) => {
      const number = `LIME-2026-${count}`;
      return {
        buildingId: "b",
        number,
        reference: numberToReference(number),
      } as InvoiceDoc;
    };
    const allInvoices = Array.from({ length: 2_000 }, (_, index) =>
      createInvoice(index + 1),
    );
    const invoices = new Map(
      allInvoices.flatMap((invoice) =>
        [invoice.number, invoice.reference].map(
          (word) => [`${word}`, [invoice]] as const,
        ),
      ),
    );
    const candidates = { invoices, otherBuildingIds: [], accountIds: [] };
    const mismatches = allInvoices.filter((invoice) =>
      [`${invoice.reference} 2026`, `${invoice.reference}`.replace(/.{4}/g, "$& ")].some(
        (text) => {
          const { ownInvoices: mentioned } = findMentions(transfer({ text }), candidates);
          return mentioned.length !== 1 || mentioned[0] !== invoice;
        },
      ),
    );
    expect(mismatches).toEqual([]);
  });

  it("matches a reversal to the latest similar earlier credit, unless two payers match equally", () => {
    const creditFrom = (accountId: string, overrides: Partial<TransferDoc>) =>
      transfer({ parts: [{ accountId, amount: 100 }], text: "Fee", ...overrides });
    const [january, march] = [
      creditFrom("ann", { iban: "A", day: "2026-01-02" }),
      creditFrom("ann", { iban: "A" }),
    ];
    const credits = [
      january,
      march,
      creditFrom("bob", { iban: "B" }),
      creditFrom("ann", { iban: "A", day: "2026-04-02" }),
    ];
    const debit = (overrides: Partial<TransferDoc>) =>
      transfer({ amount: -100, text: "Fee", ...overrides });
    expect(pickReturnedCredit(debit({ iban: "A" }), credits)).toBe(march);
    expect(pickReturnedCredit(debit({}), credits)).toBeUndefined();
    expect(pickReturnedCredit(debit({ iban: "C" }), credits)).toBeUndefined();
    expect(
      pickReturnedCredit(debit({ iban: "A", amount: -99 }), credits),
    ).toBeUndefined();
  });
});

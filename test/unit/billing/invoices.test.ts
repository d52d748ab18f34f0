/** Tests invoice totals, numbers, payment references and status transitions. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { buildDraft, buildIssuedInvoice, buildLine, NOW } from "#harness/invoice";
import type { Actor } from "#shared/actor";
import {
  isIban,
  normalizeIban,
} from "../../../services/billing/documents/basics/iban.ts";
import {
  buildReference,
  extractReferences,
  isReference,
} from "../../../services/billing/documents/basics/reference.ts";
import { newCreditNote } from "../../../services/billing/documents/invoices/credit-note.ts";
import {
  applyCredit,
  applyPayment,
  canSee,
  computeOutstanding,
  refreshStatus,
  toDiscardedDraft,
  toIssuedInvoice,
} from "../../../services/billing/documents/invoices/model.ts";
import {
  formatInvoiceNumber,
  numberToReference,
} from "../../../services/billing/documents/invoices/number.ts";
import { getReminderFee } from "../../../services/billing/documents/invoices/reminder-fee.ts";
import { invoiceStates } from "../../../services/billing/documents/invoices/states.ts";

const DAY = 24 * 3_600_000;
const later = (days: number) => new Date(NOW.getTime() + days * DAY);

it.each([
  "DE89 3704 0044 0532 0130 00",
  "de89\u00a03704\u00a00044\u00a00532\u00a00130\u00a000",
  "DE89\u202f3704\u20090044\t0532 0130 00\u200b",
  "DE89–3704‑0044-0532-0130-00",
  "IBAN: DE89 3704 0044 0532 0130 00",
  "ＤＥ８９370400440532013000",
])("recognises and normalises the pasted IBAN %j", (copied) => {
  expect([normalizeIban(copied), isIban(copied)]).toEqual([
    "DE89370400440532013000",
    true,
  ]);
});

describe("invoice totals", () => {
  it("rounds the tax once on the sum of the lines, not per line", () => {
    const { lines, taxes, net, tax, total } = buildDraft([
      buildLine(10),
      buildLine(10),
      buildLine(10),
    ]);
    expect({ net, tax, total }).toEqual({ net: 25, tax: 5, total: 30 });
    expect(taxes).toEqual([{ category: "S", rate: 1900, gross: 30, net: 25, tax: 5 }]);
    expect(lines.map((invoiceLine) => invoiceLine.net)).toEqual([9, 8, 8]);
  });

  it("lines, taxes, net and total always add up, in any currency", async () => {
    const lines = fc.array(
      fc.record({
        unitPrice: fc.integer({ min: 0, max: 90_000 }),
        quantity: fc.integer({ min: 1, max: 50_000 }),
        taxRate: fc.constantFrom(0, 500, 700, 1900, 2000, 2550),
      }),
      { minLength: 1, maxLength: 20 },
    );
    await fc.assert(
      fc.property(lines, fc.constantFrom("EUR", "JPY", "KWD"), (rows, currency) => {
        const invoiceLines = rows.map(({ unitPrice, taxRate, quantity }) =>
          buildLine(unitPrice, taxRate, { quantity }),
        );
        const invoice = buildDraft([...invoiceLines, buildLine(1)], { currency });
        const sum = (values: readonly number[]) =>
          values.reduce((total, value) => total + value, 0);
        expect(invoice.net + invoice.tax).toBe(invoice.total);
        expect(sum(invoice.lines.map(({ gross }) => gross))).toBe(invoice.total);
        expect(sum(invoice.lines.map(({ net }) => net))).toBe(invoice.net);
        expect(sum(invoice.taxes.map(({ tax }) => tax))).toBe(invoice.tax);
        for (const { gross, net } of invoice.lines)
          expect(net).toBeLessThanOrEqual(gross);
        for (const value of [invoice.net, invoice.tax, invoice.total])
          expect(Number.isSafeInteger(value)).toBe(true);
      }),
    );
  });

  it("rejects a total of zero, too large a total, and a tax category that doesn't match its rate", () => {
    expect(() => buildDraft([buildLine(0)])).toThrow(
      expect.objectContaining({ code: "INVOICE_EMPTY", status: 422 }),
    );
    expect(() => buildDraft([buildLine(99_999_999), buildLine(1)])).toThrow(
      expect.objectContaining({ code: "AMOUNT_TOO_LARGE" }),
    );
    const invalidLineSets = [
      [buildLine(100, 0, { taxCategory: "S" })],
      [buildLine(100, 1900, { taxCategory: "E" })],
      [buildLine(100, 0, { taxCategory: "AE" })],
      [buildLine(100, 0, { taxCategory: "O" }), buildLine(100)],
    ];
    for (const lines of invalidLineSets)
      expect(() => buildDraft(lines)).toThrow(
        expect.objectContaining({ code: "TAX_CATEGORY" }),
      );
  });
});

describe("invoice lifecycle", () => {
  it("reverse charge requires the buyer's VAT id, but an older invoice without one can still be credited", () => {
    const buyer = {
      name: "Bau GmbH",
      address: "Ring 2",
      country: "DE",
      taxId: "30/123/45678",
    };
    const lines = [buildLine(100), buildLine(100, 0, { taxCategory: "AE" })];
    expect(() => buildIssuedInvoice(lines, { buyer })).toThrow(/line 2 .* no VAT id/);
    const older = {
      ...buildIssuedInvoice(lines, { buyer: { ...buyer, taxId: "DE123456789" } }),
      buyer,
    };
    const note = newCreditNote(older, { id: "id", amount: 200, text: "Wrong" }, NOW);
    expect(toIssuedInvoice(note, "ROSE-CN-2026-1", NOW).total).toBe(200);
  });

  it("issuing sets the number, reference and due date, and an issued invoice can't be reissued or discarded", () => {
    const invoice = buildIssuedInvoice([buildLine(1_000)]);
    expect(invoice).toMatchObject({
      status: "issued",
      number: "ROSE-2026-17",
      dueAt: new Date("2027-01-01T23:59:59.999+01:00"),
    });
    expect(isReference(invoice.reference ?? "")).toBe(true);
    expect(() => toIssuedInvoice(invoice, "ROSE-2026-18", NOW, "UTC")).toThrow(
      expect.objectContaining({
        code: "INVOICE_ISSUED",
        message: expect.stringContaining("ROSE-2026-17"),
      }),
    );
    expect(() => toDiscardedDraft(invoice, NOW)).toThrow(
      expect.objectContaining({ code: "INVOICE_ISSUED" }),
    );
  });

  it("the status follows payments and time: partly paid, overdue, and paid even if overpaid", () => {
    const invoice = buildIssuedInvoice([buildLine(1_000)]);
    const partlyPaid = applyPayment(invoice, 400, NOW);
    expect([partlyPaid.status, computeOutstanding(partlyPaid)]).toEqual([
      "partly_paid",
      600,
    ]);
    expect(refreshStatus(partlyPaid, later(15)).status).toBe("overdue");
    expect(refreshStatus(partlyPaid, later(13))).toBe(partlyPaid);
    const overpaid = applyPayment(partlyPaid, 700, NOW);
    expect([overpaid.status, computeOutstanding(overpaid)]).toEqual(["paid", -100]);
    expect(refreshStatus(overpaid, later(15)).status).toBe("paid");
  });

  it("rejects a credit note above the amount left to credit with 409, and states how much is left", () => {
    const partlyCredited = applyCredit(buildIssuedInvoice([buildLine(1_000)]), 700, NOW);
    expect([partlyCredited.status, computeOutstanding(partlyCredited)]).toEqual([
      "issued",
      300,
    ]);
    expect(() => applyCredit(partlyCredited, 301, NOW)).toThrow(
      expect.objectContaining({
        code: "CREDIT_ABOVE_REST",
        status: 409,
        data: { rest: 300 },
        message: expect.stringContaining("3.00 EUR"),
      }),
    );
    expect(applyCredit(partlyCredited, 300, NOW).status).toBe("void");
    expect(() => applyCredit(buildDraft([buildLine(1_000)]), 1, NOW)).toThrow(
      expect.objectContaining({ code: "INVOICE_NOT_ISSUED" }),
    );
  });

  it("an invoice is visible only to the building's managers and, once issued, to the payer and the selling provider", () => {
    const { payerId, buildingId } = buildDraft([buildLine(1)]);
    const actor = (
      userId: string,
      role?: "manager" | "staff",
      roleBuildingId = buildingId,
    ): Actor => ({
      userId,
      sessionId: "",
      memberships: [],
      roles: role ? [{ role, buildingId: roleBuildingId }] : [],
    });
    expect(canSee(actor(payerId ?? ""), buildDraft([buildLine(1)]))).toBe(false);
    expect(canSee(actor(payerId ?? ""), buildIssuedInvoice([buildLine(1)]))).toBe(true);
    expect(canSee(actor("x", "manager"), buildDraft([buildLine(1)]))).toBe(true);
    expect(
      canSee(actor("x", "manager", "another"), buildIssuedInvoice([buildLine(1)])),
    ).toBe(false);
    expect(canSee(actor("x", "staff"), buildIssuedInvoice([buildLine(1)]))).toBe(false);
    const soldBy = { providerId: "bright", userId: "pat" };
    expect(canSee(actor("pat"), buildIssuedInvoice([buildLine(1)], { soldBy }))).toBe(
      true,
    );
  });
});

describe("reminder fees", () => {
  it("charges the fee for the reminder level, except to a payer without an account or for an unpaid reminder fee", () => {
    const [rent, settings] = [
      buildIssuedInvoice([buildLine(1_000)]),
      { reminderFees: [0, 250] },
    ];
    expect([1, 2, 3].map((level) => getReminderFee(settings, rent, level))).toEqual([
      0, 250, 0,
    ]);
    expect(getReminderFee({}, rent, 2)).toBe(0);
    expect(getReminderFee(settings, { ...rent, payerId: null }, 2)).toBe(0);
    expect(getReminderFee(settings, { ...rent, source: "reminder/other/1" }, 2)).toBe(0);
  });
});

describe("credit notes", () => {
  function creditAll(invoice, amounts, earlierNotes = []) {
    for (const amount of amounts)
      earlierNotes.push(
        newCreditNote(invoice, { id: "id", amount, text: "Back", earlierNotes }, NOW),
      );
    return earlierNotes;
  }
  const sum = (items, field) => items.reduce((total, item) => total + item[field], 0);

  it("any series of credit notes reverses exactly the amount and the tax of each rate", async () => {
    const invoice = buildIssuedInvoice([
      buildLine(1_234),
      buildLine(777, 700),
      buildLine(13, 0),
    ]);
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 160 }), { maxLength: 12 }),
        (parts) => {
          const amounts = [
            ...parts,
            parts.reduce((rest, part) => rest - part, invoice.total),
          ];
          const notes = creditAll(invoice, amounts);
          expect(notes.map(({ total }) => total)).toEqual(amounts);
          for (const { rate, gross, tax } of invoice.taxes) {
            const sums = notes
              .flatMap(({ taxes }) => taxes)
              .filter((one) => one.rate === rate);
            expect([sum(sums, "gross"), sum(sums, "tax")]).toEqual([gross, tax]);
          }
        },
      ),
    );
  });

  it("the last credit note makes up for earlier ones that were rounded separately", () => {
    const invoice = buildIssuedInvoice([buildLine(5_000)]);
    const [quarter] = creditAll(invoice, [1_250]);
    const notes = creditAll(invoice, [1_250], [quarter, quarter, quarter]);
    expect(notes.map(({ tax }) => tax)).toEqual([200, 200, 200, 198]);
    expect(invoice.tax).toBe(798);
  });
});

describe("payment references (ISO 11649)", () => {
  it("computes and verifies the check digits of the standard's example", () => {
    expect(buildReference("539007547034")).toBe("RF18539007547034");
    expect(isReference("RF18 5390 0754 7034")).toBe(true);
    expect(isReference("RF18 5390 0754 7035")).toBe(false);
    expect(isReference("RF18")).toBe(false);
  });

  it("a reference built from an invoice number is found within a transfer's text", async () => {
    const prefix = fc.stringMatching(/^[A-Z]{1,8}$/);
    await fc.assert(
      fc.property(
        prefix,
        fc.integer({ min: 1, max: 999_999 }),
        fc.constantFrom("", " ", "  Miete "),
        (word, count, gap) => {
          const number = formatInvoiceNumber(
            {
              buildingId: "",
              kind: "invoice",
              prefix: word,
              year: 2026,
              isProviderSeries: false,
            },
            count,
          );
          const reference = numberToReference(number);
          expect(isReference(reference)).toBe(true);
          const written = reference.toLowerCase().replace(/(.{4})(?=.)/g, "$1 ");
          expect(
            extractReferences(`Hausgeld${gap || " "}${written} Dezember 2026`),
          ).toContain(reference);
        },
      ),
    );
  });
});

it("the status transitions of invoices are exactly those in the state table", () => {
  const observedTransitions = new Set(["draft issued", "draft void"]);
  const fresh = buildIssuedInvoice([buildLine(300)]);
  for (const [then, now] of [
    [NOW, NOW],
    [NOW, later(99)],
    [later(99), later(99)],
  ] as const)
    for (const paid of [0, 100, 300]) {
      const before = applyPayment(fresh, paid, then);
      const payments = [0, 100, 300].map((sum) => applyPayment(before, sum - paid, now));
      for (const { status } of [...payments, applyCredit(before, 300, now)].filter(
        (changed) => changed.status !== before.status,
      ))
        observedTransitions.add(`${before.status} ${status}`);
    }
  const declaredTransitions = Object.entries(invoiceStates.steps).flatMap(
    ([from, next]) => next.map((to) => `${from} ${to}`),
  );
  expect(observedTransitions).toEqual(new Set(declaredTransitions));
});

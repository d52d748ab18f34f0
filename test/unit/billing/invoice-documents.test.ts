/** Tests invoice documents: the PDF by reading its text back, and the XML against the rules of EN 16931. */
import { describe, expect, it } from "@jest/globals";
import { extractText } from "unpdf";
import { buildIssuedInvoice, buildLine, NOW } from "#harness/invoice";
import { newCreditNote } from "../../../services/billing/documents/invoices/credit-note.ts";
import {
  applyPayment,
  type InvoiceDoc,
  type Language,
  toIssuedInvoice,
} from "../../../services/billing/documents/invoices/model.ts";
import { renderPdf } from "../../../services/billing/documents/invoices/pdf/render.ts";
import { isElectronic, ublOf } from "../../../services/billing/documents/invoices/ubl.ts";
import { findBrokenRules } from "../../support/en16931/rules.ts";

const timeZone = "Europe/Berlin";
const readPdfPages = async (invoice: InvoiceDoc): Promise<string[]> => {
  const pdf = await renderPdf({ invoice, timeZone });
  return (await extractText(new Uint8Array(pdf))).text;
};

describe("invoice PDF", () => {
  const expected: Record<Language, string[]> = {
    en: ["Invoice ROSE-2026-17", "18 Dec 2026", "EUR 123.45"],
    de: ["Rechnung ROSE-2026-17", "18. Dez. 2026", "123,45 EUR", "Umsatzsteuer 19 %"],
    uk: ["Рахунок ROSE-2026-17", "18 груд. 2026", "123,45 EUR"],
  };
  it.each(["en", "de", "uk"] as const)(
    "renders in the language %s, including Cyrillic names and umlauts",
    async (language) => {
      const [page] = await readPdfPages(
        buildIssuedInvoice([buildLine(12_345)], { language }),
      );
      const text = page?.replaceAll(/\s/g, " ");
      for (const part of [
        ...expected[language],
        "Олена Ґудзь",
        "Rosenstraße 3",
        "Hausgeld für die Größe",
      ])
        expect(text).toContain(part);
      expect(text).toContain("DE89 3704 0044 0532 0130 00");
    },
  );

  it("the same invoice always renders to identical bytes", async () => {
    const [firstPdf, secondPdf] = await Promise.all(
      [1, 2].map(() =>
        renderPdf({ invoice: buildIssuedInvoice([buildLine(100)]), timeZone }),
      ),
    );
    expect(firstPdf?.equals(secondPdf ?? Buffer.alloc(0))).toBe(true);
  });

  it("a long invoice continues on numbered pages", async () => {
    const pages = await readPdfPages(
      buildIssuedInvoice(Array.from({ length: 60 }, () => buildLine(100))),
    );
    expect(pages.length).toBeGreaterThan(1);
    pages.forEach((page, index) => {
      expect(page).toContain(`Seite ${index + 1} von ${pages.length}`);
    });
  });

  it("a paid invoice shows the payment and no IBAN", async () => {
    const [page] = await readPdfPages(
      applyPayment(
        buildIssuedInvoice([buildLine(1_000)], { paymentDays: null }),
        1_000,
        NOW,
      ),
    );
    expect(page).toContain("Bezahlt: 10,00");
    expect(page).not.toContain("IBAN");
  });

  it("shows yen without decimals, and dinars with three", async () => {
    expect(
      (
        await readPdfPages(
          buildIssuedInvoice([buildLine(1_500)], { currency: "JPY", language: "en" }),
        )
      )[0],
    ).toMatch(/JPY\s1,500\b(?!\.)/);
    expect(
      (
        await readPdfPages(
          buildIssuedInvoice([buildLine(1_500)], { currency: "KWD", language: "en" }),
        )
      )[0],
    ).toMatch(/KWD\s1\.500/);
  });
});

describe("invoice XML", () => {
  const invoices: Record<string, InvoiceDoc> = {
    "two rates and part of one": buildIssuedInvoice([
      buildLine(10),
      buildLine(10),
      buildLine(10),
      buildLine(9_999, 700, { quantity: 333 }),
    ]),
    "no tax": buildIssuedInvoice([buildLine(25_000, 0)], {
      period: { from: "2026-12-01", to: "2026-12-31" },
    }),
    "what is outside of the scope of tax": buildIssuedInvoice([
      buildLine(25_000, 0, { taxCategory: "O" }),
    ]),
    "what was paid before": applyPayment(
      buildIssuedInvoice([buildLine(1_000)], { paymentDays: null }),
      1_000,
      NOW,
    ),
    "reverse charge": buildIssuedInvoice([buildLine(25_000, 0, { taxCategory: "AE" })], {
      buyer: { name: "Bau GmbH", address: "Ring 2", country: "AT", taxId: "ATU12345678" },
    }),
    yen: buildIssuedInvoice([buildLine(1_000)], { currency: "JPY" }),
  };
  it.each(Object.keys(invoices))("satisfies all rules of EN 16931: %s", (name) => {
    expect(findBrokenRules(ublOf(invoices[name] as InvoiceDoc, timeZone))).toEqual([]);
  });

  it("a credit note satisfies the rules and refers to its invoice", () => {
    const invoice = buildIssuedInvoice([buildLine(1_000), buildLine(500, 700)]);
    const note = toIssuedInvoice(
      newCreditNote(invoice, { id: "id", amount: 700, text: "Goodwill" }, NOW),
      "ROSE-CN-2026-1",
      NOW,
      timeZone,
    );
    const xml = ublOf(note, timeZone);
    expect(findBrokenRules(xml)).toEqual([]);
    expect(xml).toContain("<cbc:ID>ROSE-2026-17</cbc:ID>");
  });

  it.each([
    ["EUR", 2_500, 1_250, 199],
    ["EUR", 4, 3, 1],
    ["JPY", 2_500, 1_250, 199],
    ["JPY", 72, 47, 4],
  ])(
    "the second credit note of an invoice in %s of %i, after one of %i, has the tax %i and satisfies the rules",
    (currency, total, amount, tax) => {
      const invoice = buildIssuedInvoice([buildLine(total)], { currency });
      const input = { id: "id", amount, text: "Back" };
      const earlierNotes = [newCreditNote(invoice, input, NOW)];
      const draft = newCreditNote(
        invoice,
        { ...input, amount: total - amount, earlierNotes },
        NOW,
      );
      expect(draft.tax).toBe(tax);
      const note = toIssuedInvoice(draft, "ROSE-CN-2026-2", NOW, timeZone);
      expect(findBrokenRules(ublOf(note, timeZone))).toEqual([]);
    },
  );

  it("the rule checker detects a wrong total", () => {
    const xml = ublOf(
      { ...buildIssuedInvoice([buildLine(1_000)]), total: 999 },
      timeZone,
    );
    expect(findBrokenRules(xml)).toContainEqual(expect.stringContaining("BR-CO-15"));
  });

  it("no XML is offered for a currency with three decimals or a buyer without a country", () => {
    expect(isElectronic(buildIssuedInvoice([buildLine(1)], { currency: "KWD" }))).toBe(
      false,
    );
    const { buyer } = buildIssuedInvoice([buildLine(1)]);
    expect(
      isElectronic(
        buildIssuedInvoice([buildLine(1)], { buyer: { ...buyer, country: null } }),
      ),
    ).toBe(false);
  });
});

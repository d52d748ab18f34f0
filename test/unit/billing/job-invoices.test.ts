/** Tests invoices for marketplace jobs: seller, buyer, tax and partial refunds. */
import { describe, expect, it } from "@jest/globals";
import { buildContent, NOW } from "#harness/invoice";
import { buildInvoiceEntry } from "../../../services/billing/books/issuing/entries.ts";
import {
  applyPayment,
  newDraft,
  toIssuedInvoice,
} from "../../../services/billing/documents/invoices/model.ts";
import { newSettings } from "../../../services/billing/documents/invoices/settings.ts";
import { isElectronic, ublOf } from "../../../services/billing/documents/invoices/ubl.ts";
import {
  buildInvoiceLines,
  buildJobSale,
} from "../../../services/billing/sources/card-settlement/sale.ts";
import { findBrokenRules } from "../../support/en16931/rules.ts";

const timeZone = "Europe/Berlin";
const settings = {
  ...newSettings("lime", { name: "Lime", address: "Lime 1", timeZone }, NOW),
  country: "DE",
  taxId: "DE123456789",
  iban: "DE89370400440532013000",
};
const seller = {
  providerId: "bright",
  userId: "pat",
  name: "Bright Windows",
  address: "Elm 2",
  country: "DE",
  taxId: "DE987654321",
};
const job = {
  seller,
  from: "2027-01-01T23:30:00.000Z",
  to: "2027-01-02T10:00:00.000Z",
  lines: [
    { text: "Six windows", amount: 9_000, taxRate: 1_900 },
    { text: "Parking", amount: 1_000, taxRate: 0 },
  ],
  isForHouse: false,
  isCancelled: false,
};
const untaxed = [{ text: "Six windows", amount: 100, taxRate: 0 }];

describe("invoice for a marketplace job", () => {
  const { lines, ...sale } = buildJobSale(job, "Olga", settings);
  const draftInvoice = newDraft(
    "id",
    {
      ...buildContent([]),
      ...sale,
      lines: buildInvoiceLines({ lines }, 10_000),
      paymentDays: null,
    },
    NOW,
  );
  const invoice = applyPayment(
    toIssuedInvoice(draftInvoice, "INV-JOB-2026-1", NOW, "UTC"),
    10_000,
    NOW,
  );

  it("the provider is the seller, the customer the buyer, and the work date is in the building's time zone", () => {
    expect(sale).toMatchObject({
      seller: { name: "Bright Windows", taxId: "DE987654321", iban: null },
      buyer: { name: "Olga", address: "Lime 1" },
      period: { from: "2027-01-02", to: "2027-01-02" },
      note: "Issued by Lime in the name and on behalf of Bright Windows.",
    });
    expect(buildJobSale({ ...job, isForHouse: true }, "Stan", settings).buyer).toEqual({
      name: "Lime",
      address: "Lime 1",
      country: "DE",
      taxId: "DE123456789",
    });
  });

  it("the invoice satisfies EN 16931, has no payment reference, and posts nothing to the building's ledger", () => {
    expect(invoice).toMatchObject({ total: 10_000, status: "paid", reference: null });
    expect(findBrokenRules(ublOf(invoice, timeZone))).toEqual([]);
    expect(buildInvoiceEntry(invoice).lines).toEqual([]);
  });

  it("an invoice from a seller without a tax id is marked as not subject to tax, and has no XML if it charges tax anyway", () => {
    const sellerWithoutTaxId = { ...seller, taxId: null };
    const categories = (overrides: object) =>
      buildJobSale({ ...job, ...overrides }, "Olga", settings).lines.map(
        (saleLine) => saleLine.taxCategory,
      );
    expect(categories({})).toEqual(["S", "E"]);
    expect(categories({ lines: untaxed })).toEqual(["E"]);
    expect(categories({ lines: untaxed, seller: sellerWithoutTaxId })).toEqual(["O"]);
    expect(isElectronic(invoice)).toBe(true);
    const { iban } = invoice.seller;
    expect(isElectronic({ ...invoice, seller: { ...sellerWithoutTaxId, iban } })).toBe(
      false,
    );
  });

  it("reduces each line in proportion after a refund, and labels cancelled work as a cancellation fee", () => {
    const cancelled = buildJobSale({ ...job, isCancelled: true }, "Olga", settings);
    expect(cancelled.lines[0]?.text).toBe("Cancellation fee: Six windows");
    const remainingAmounts = buildInvoiceLines({ lines }, 3_333).map(
      ({ unitPrice }) => unitPrice,
    );
    expect(remainingAmounts).toEqual([3_000, 333]);
  });
});

/** Invoice fixtures for tests of invoicing rules. */
import {
  type DraftContent,
  type InvoiceDoc,
  type Line,
  newDraft,
  toIssuedInvoice,
} from "../../services/billing/documents/invoices/model.ts";

export const NOW = new Date("2026-12-18T10:00:00Z");
const ID = "01932b6e-7c00-7000-8000-000000000001";

export const buildLine = (
  unitPrice: number,
  taxRate = 1900,
  overrides: Partial<Line> = {},
): Line => ({
  text: "Hausgeld für die Größe",
  quantity: 1_000,
  unitPrice,
  taxRate,
  taxCategory: taxRate === 0 ? "E" : "S",
  ...overrides,
});

export const buildContent = (
  lines: readonly Line[],
  overrides: Partial<DraftContent> = {},
): DraftContent => ({
  buildingId: "01932b6e-7c00-7000-8000-00000000000b",
  payerId: "01932b6e-7c00-7000-8000-00000000000a",
  account: "01932b6e-7c00-7000-8000-00000000000a",
  currency: "EUR",
  language: "de",
  seller: {
    name: "Wohnungseigentümergemeinschaft Rosenhaus",
    address: "Rosenstraße 3, 10115 Berlin",
    country: "DE",
    taxId: "DE123456789",
    iban: "DE89370400440532013000",
  },
  buyer: {
    name: "Олена Ґудзь",
    address: "Rosenstraße 3, B 2.01",
    country: "DE",
    taxId: null,
  },
  lines,
  paymentDays: 14,
  ...overrides,
});

export const buildDraft = (
  lines: readonly Line[],
  overrides: Partial<DraftContent> = {},
): InvoiceDoc => newDraft(ID, buildContent(lines, overrides), NOW);

export const buildIssuedInvoice = (
  lines: readonly Line[],
  overrides: Partial<DraftContent> = {},
): InvoiceDoc =>
  toIssuedInvoice(buildDraft(lines, overrides), "ROSE-2026-17", NOW, "Europe/Berlin");

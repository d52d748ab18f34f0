/** Tests an invoice's payment QR code, its previous balance, and printing several invoices together. */
import { inflateSync } from "node:zlib";
import { describe, expect, it } from "@jest/globals";
import { extractText } from "unpdf";
import { buildIssuedInvoice, buildLine, NOW } from "#harness/invoice";
import { requirePackage } from "#shared/flow/lazy";
import { packList } from "#shared/workers/packed";
import {
  applyPayment,
  type InvoiceDoc,
} from "../../../services/billing/documents/invoices/model.ts";
import {
  type InvoicePrintInput,
  renderLetters,
  renderPdf,
} from "../../../services/billing/documents/invoices/pdf/render.ts";

const jsQR = requirePackage<typeof import("jsqr").default>("jsqr");
const timeZone = "Europe/Berlin";
const PIXELS_PER_POINT = 2;
const [WIDTH, HEIGHT] = [200 * PIXELS_PER_POINT, 842 * PIXELS_PER_POINT];

/**
 * Rasterises the rectangles in the left part of the PDF's pages, and scans the image for a QR code. Returns the code's
 * lines.
 */
async function scan(invoice: InvoiceDoc): Promise<string[] | undefined> {
  const pdf = (await renderPdf({ invoice, timeZone })).toString("latin1");
  const picture = new Uint8ClampedArray(WIDTH * HEIGHT * 4).fill(255);
  const operations = pdf
    .split("\nstream\n")
    .slice(1)
    .flatMap((stream) =>
      inflateSync(Buffer.from(stream, "latin1")).toString("latin1").split("\n"),
    );
  // A rectangle followed by `W n` only clips a table cell, so it is not painted.
  for (const rectangle of operations.filter(
    (operation, index) => operation.endsWith(" re") && operations[index + 1] !== "W n",
  )) {
    const [x = 0, y = 0, width = 0, height = 0] = rectangle
      .split(" ")
      .map((coordinate) => Number(coordinate) * PIXELS_PER_POINT);
    for (let row = Math.round(y); row < Math.round(y + height); row++)
      picture.fill(
        0,
        (row * WIDTH + Math.round(x)) * 4,
        (row * WIDTH + Math.round(x + width)) * 4,
      );
  }
  return jsQR(picture, WIDTH, HEIGHT)?.data.split("\n");
}
const extractPages = async (pdf: Buffer): Promise<string[]> =>
  (await extractText(new Uint8Array(pdf))).text.map((page) =>
    page.replaceAll(/\s/g, " "),
  );

describe("payment QR code on an invoice", () => {
  const invoice = buildIssuedInvoice([buildLine(12_345)]);

  it("encodes a SEPA transfer of the outstanding amount, with the reference", async () => {
    expect(await scan(applyPayment(invoice, 2_340, NOW))).toEqual([
      "BCD",
      "002",
      "1",
      "SCT",
      "",
      invoice.seller.name,
      "DE89370400440532013000",
      "EUR100.05",
      "",
      invoice.reference,
    ]);
  });

  it.each(["Ґ", "🏠"])(
    "stays within the standard's length limits for a long seller name made of %s",
    async (letter) => {
      const seller = { ...invoice.seller, name: letter.repeat(100) };
      const fields = (await scan({ ...invoice, seller })) ?? [];
      const name = [...(fields[5] ?? "")];
      expect(new Set(name)).toEqual(new Set([letter]));
      expect(name.length).toBeLessThanOrEqual(70);
      expect(Buffer.byteLength(fields.join("\n"))).toBeLessThanOrEqual(331);
    },
  );

  it("omits the code if the invoice is paid, is not in euros, or has no SEPA account", async () => {
    const toAccount = (iban: string | null) => ({
      ...invoice,
      seller: { ...invoice.seller, iban },
    });
    for (const variant of [
      applyPayment(invoice, 12_345, NOW),
      { ...invoice, currency: "CHF" },
      toAccount(null),
      toAccount("UA213223130000026007233566001"),
    ])
      expect(await scan(variant)).toBeUndefined();
  });
});

it("prints the previous balance separately from the invoice's own amount", async () => {
  const renderText = async (overrides: Partial<InvoicePrintInput["invoice"]>) => {
    const invoice = {
      ...buildIssuedInvoice([buildLine(10_000)], { language: "en" }),
      ...overrides,
    };
    return (await extractPages(await renderPdf({ invoice, timeZone }))).join();
  };
  const inDebt = await renderText({ previousBalance: 25_000 });
  expect(inDebt).toContain("Previous balance: EUR 250.00. It is still outstanding");
  expect(inDebt).toContain("Please pay EUR 100.00");
  expect(await renderText({ previousBalance: -500 })).toContain(
    "EUR 5.00 in your favour",
  );
  expect(await renderText({})).not.toContain("Previous balance");
});

it("a combined PDF of several invoices has the same pages as their separate PDFs", async () => {
  const invoices = [1, 40, 2].map((count) =>
    buildIssuedInvoice(Array.from({ length: count }, () => buildLine(100))),
  );
  const separatePages = await Promise.all(
    invoices.map(async (invoice) => extractPages(await renderPdf({ invoice, timeZone }))),
  );
  expect(
    await extractPages(await renderLetters(await packList(invoices), timeZone, "Run")),
  ).toEqual(separatePages.flat());
});

/** Renders an issued invoice as an A4 PDF. The same invoice always gives the same bytes. */
import { toLocalDay } from "#shared/days";
import { drawAddressWindow, splitAddress } from "#shared/documents/envelope";
import { createPdf, drawPdf, type Pdf } from "#shared/documents/pdf";
import { drawQr } from "#shared/documents/qr";
import { formatCurrency } from "#shared/money";
import { formatLocalDay } from "#shared/text/date-format";
import { type PackedList, unpackList } from "#shared/workers/packed";
import { formatInGroups } from "../../basics/reference.ts";
import { computeOutstanding, type InvoiceDoc } from "../model.ts";
import { buildEpcPayload } from "./epc.ts";
import { formatNumber, formatPercent } from "./figures.ts";
import { invoiceWords, type Words } from "./words.ts";

const MARGIN = 56;
const SMALL_FONT_SIZE = 8;
const NORMAL_FONT_SIZE = 9.5;
const GREY = "#555555";
const LINE_COLOR = "#bbbbbb";
/** Widths of the five columns: text, quantity, price, tax, amount. */
const COLUMN_WIDTHS = ["*", 55, 85, 45, 95];
/** The width of the QR code in points, which is 32 mm. */
const QR_SIZE = 90;
/** The blank space around the QR code, in points. Scanners need a margin as wide as four of the code's squares. */
const QR_GAP = 12;

export interface InvoicePrintInput {
  /**
   * The invoice to print. Its `previousBalance` is what the payer owed before it, in minor units, and is negative for
   * credit.
   */
  invoice: InvoiceDoc & { previousBalance?: number | null };
  /** The building's time zone, in which dates are printed. */
  timeZone: string;
  /** The building's address. It is used to separate the unit's name from the rest of the buyer's address. */
  houseAddress?: string;
}

interface DrawContext extends InvoicePrintInput {
  doc: Pdf;
  words: Words;
  formatAmount: (amount: number) => string;
  formatDay: (time: Date | string) => string;
}

/** Renders one invoice, which must already be issued. */
export async function renderPdf(printInput: InvoicePrintInput): Promise<Buffer> {
  const { invoice } = printInput;
  const createdAt = invoice.issuedAt ?? invoice.createdAt;
  const info = {
    Title: formatTitle(invoice),
    Author: invoice.seller.name,
    CreationDate: createdAt,
    ModDate: createdAt,
  };
  const doc = await createPdf({
    margin: MARGIN,
    bufferPages: true,
    lang: invoiceWords(invoice.language).locale,
    displayTitle: true,
    info,
  });
  const bytes = collectBytes(doc);
  draw(doc, printInput);
  doc.end();
  return bytes;
}

/**
 * Renders several issued invoices into one PDF, each starting on a new page. Each invoice asks for the amount that is
 * still unpaid now.
 */
export async function renderLetters(
  packedInvoices: PackedList<InvoiceDoc>,
  buildings: Readonly<Record<string, { timeZone: string; address: string }>>,
  title: string,
): Promise<Buffer> {
  const invoices = await unpackList(packedInvoices);
  const { locale: language } = invoiceWords(invoices[0]?.language ?? "en");
  return drawPdf({ title, language, margin: MARGIN, bufferPages: true }, (doc) => {
    for (const invoice of invoices) {
      const { timeZone = "UTC", address = "" } = buildings[invoice.buildingId] ?? {};
      doc.addPage();
      draw(doc, { invoice, timeZone, houseAddress: address });
      doc.flushPages();
    }
  });
}

const formatTitle = ({ kind, language, number }: InvoiceDoc): string =>
  `${invoiceWords(language)[kind === "invoice" ? "invoice" : "creditNote"]} ${number}`;

/**
 * Draws an invoice, starting on the current page. No other page may be buffered, because all buffered pages are
 * numbered as pages of this invoice.
 */
function draw(doc: Pdf, printInput: InvoicePrintInput): void {
  const { invoice, timeZone } = printInput;
  const words = invoiceWords(invoice.language);
  const { locale } = words;
  const formatDay = (time: Date | string): string =>
    formatLocalDay(typeof time === "string" ? time : toLocalDay(time, timeZone), locale);
  const formatAmount = (amount: number): string =>
    formatCurrency(locale, { amount, currency: invoice.currency }, "code");
  const context: DrawContext = {
    ...printInput,
    doc,
    words,
    formatAmount,
    formatDay,
  };
  drawHeader(context, formatTitle(invoice));
  drawLines(context);
  drawTotals(context);
  drawPaymentTerms(context);
  drawPreviousBalance(context);
  drawPaymentCode(context);
  drawPageNumbers(context);
}

function collectBytes(doc: PDFKit.PDFDocument): Promise<Buffer> {
  const chunks: Buffer[] = [];
  doc.on("data", (chunk: Buffer) => chunks.push(chunk));
  return new Promise((resolve, reject) => {
    doc.on("end", () => resolve(Buffer.concat(chunks)));
    doc.on("error", reject);
  });
}

function drawHeader(
  { doc, invoice, words, formatDay, houseAddress }: DrawContext,
  title: string,
): void {
  const { seller, buyer, issuedAt, dueAt, period, corrects } = invoice;
  doc.font("bold").fontSize(11).text(seller.name);
  doc.font("regular").fontSize(SMALL_FONT_SIZE).fillColor(GREY).text(seller.address);
  if (seller.taxId) doc.text(`${words.taxId}: ${seller.taxId}`);
  drawAddressWindow(doc, seller, [
    buyer.name,
    ...splitAddress(buyer.address, houseAddress, invoice.language),
  ]);
  const details: (string | false | null)[] = [
    issuedAt && `${words.date}: ${formatDay(issuedAt)}`,
    dueAt && computeOutstanding(invoice) > 0 && `${words.due}: ${formatDay(dueAt)}`,
    period && `${words.period}: ${formatDay(period.from)} – ${formatDay(period.to)}`,
    corrects && `${words.corrects}: ${corrects.number}`,
    buyer.taxId && `${buyer.name}, ${words.taxId}: ${buyer.taxId}`,
  ];
  doc.font("bold").fontSize(15).text(title);
  doc.font("regular").fontSize(NORMAL_FONT_SIZE).moveDown(0.4);
  for (const detail of details) if (detail) doc.text(detail);
  doc.moveDown(1.2);
}

function drawLines({ doc, invoice, words, formatAmount }: DrawContext): void {
  const { locale } = words;
  const titles = [
    words.text,
    words.quantity,
    words.unitPrice,
    words.taxRate,
    words.amount,
  ];
  const alignRight = { align: { x: "right" } } as const;
  doc.table({
    columnStyles: COLUMN_WIDTHS.map((width, column) => ({
      width,
      ...(column > 0 && alignRight),
    })),
    defaultStyle: {
      border: { top: 0, left: 0, right: 0, bottom: 0.5 },
      borderColor: LINE_COLOR,
      padding: 4,
    },
    data: [
      titles.map((text) => ({ text, font: { src: "bold", size: SMALL_FONT_SIZE } })),
      ...invoice.lines.map(({ text, quantity, unitPrice, taxRate, gross }) => [
        text,
        formatNumber(locale, quantity, 3),
        formatAmount(unitPrice),
        formatPercent(locale, taxRate),
        formatAmount(gross),
      ]),
    ],
  });
  doc.font("regular").fontSize(NORMAL_FONT_SIZE).moveDown(0.6);
}

function drawTotals({ doc, invoice, words, formatAmount }: DrawContext): void {
  const { locale } = words;
  const rows = [
    [words.net, formatAmount(invoice.net)],
    ...invoice.taxes
      .filter(({ category }) => category === "S")
      .map(({ rate, tax }) => [
        words.tax({ rate: formatPercent(locale, rate) }),
        formatAmount(tax),
      ]),
  ];
  const total = [words.total, formatAmount(invoice.total)].map((text) => ({
    text,
    font: { src: "bold", size: 11 },
  }));
  doc.table({
    position: { x: 300 },
    columnStyles: ["*", { width: 110, align: { x: "right" } }],
    defaultStyle: { border: 0, padding: 3 },
    data: [...rows, total],
  });
  doc.x = MARGIN;
  doc.font("regular").fontSize(NORMAL_FONT_SIZE).moveDown(1);
}

function drawPaymentTerms({
  doc,
  invoice,
  words,
  formatAmount,
  formatDay,
}: DrawContext): void {
  const { taxes, kind, paid, seller, reference, dueAt, note } = invoice;
  for (const { category } of taxes)
    if (category !== "S") doc.text(words.untaxed[category]);
  if (note) doc.moveDown(0.6).text(note);
  if (kind === "credit_note") return;
  const outstanding = computeOutstanding(invoice);
  doc.moveDown(0.6);
  if (outstanding <= 0) {
    doc.text(words.paid({ amount: formatAmount(paid) }));
    return;
  }
  if (paid > 0) doc.text(words.settled({ amount: formatAmount(paid) }));
  if (dueAt)
    doc.text(
      words.transfer({ amount: formatAmount(outstanding), due: formatDay(dueAt) }),
    );
  if (seller.iban) doc.text(`${words.iban}: ${formatInGroups(seller.iban)}`);
  if (reference) doc.text(`${words.reference}: ${formatInGroups(reference)}`);
}

/**
 * Prints the payer's previous balance for information. It is not included in the invoice's total or in the requested
 * transfer.
 */
function drawPreviousBalance({ doc, invoice, words, formatAmount }: DrawContext): void {
  const { previousBalance: balance, kind } = invoice;
  if (typeof balance !== "number" || kind !== "invoice") return;
  doc.moveDown(0.6);
  if (balance < 0) doc.text(words.previousCredit({ amount: formatAmount(-balance) }));
  else
    doc.text(
      `${words.previousBalance({ amount: formatAmount(balance) })}${balance > 0 ? ` ${words.notIncluded}` : ""}`,
    );
}

function drawPaymentCode({ doc, invoice, words }: DrawContext): void {
  const content = buildEpcPayload(invoice);
  if (!content) return;
  if (doc.y + QR_GAP + QR_SIZE > doc.page.maxY()) doc.addPage();
  const top = doc.y + QR_GAP;
  drawQr(doc, content, MARGIN, top, QR_SIZE);
  doc.fontSize(SMALL_FONT_SIZE).fillColor(GREY);
  doc.text(words.scan, MARGIN + QR_SIZE + QR_GAP, top, { width: 160 }).fillColor("black");
}

function drawPageNumbers({ doc, words }: DrawContext): void {
  const { start, count } = doc.bufferedPageRange();
  for (let page = 0; page < count && count > 1; page++) {
    doc.switchToPage(start + page);
    // The page number is printed in the bottom margin. The margin is set to 0, because PDFKit would otherwise start a
    // new page.
    doc.page.margins.bottom = 0;
    doc
      .fontSize(SMALL_FONT_SIZE)
      .text(words.page({ page: page + 1, pages: count }), MARGIN, doc.page.height - 36, {
        align: "center",
      });
  }
}

/** An issued invoice on A4. The same invoice gives the same bytes. */
import { DateTime } from "luxon";
import { drawWindow, splitAddress } from "#shared/documents/envelope";
import { drawPdf, newPaper, type Pdf } from "#shared/documents/pdf";
import { drawQr } from "#shared/documents/qr";
import { sumText } from "#shared/money";
import { type Packed, unpack } from "#shared/workers/packed";
import { groupedReference } from "../../basics/reference.ts";
import { type InvoiceDoc, restOf } from "../model.ts";
import { epcOf } from "./epc.ts";
import { numberText, percentText } from "./figures.ts";
import { invoiceWords, type Words } from "./words.ts";

const MARGIN = 56;
const SMALL = 8;
const NORMAL = 9.5;
const GREY = "#555555";
const RULE = "#bbbbbb";
/** Widths of the five columns: text, quantity, price, tax, amount. */
const WIDTHS = ["*", 55, 85, 45, 95];
/** 32 mm. */
const QR_SIZE = 90;
/** A scanner needs four empty squares around the code. */
const QR_GAP = 12;

export interface Letter {
  /** `previousBalance`: what the payer owed before it, in minor units; negative for credit. */
  invoice: InvoiceDoc & { previousBalance?: number | null };
  /** The building's: which day an issue is, is told by its clock. */
  timeZone: string;
  /** The building's, to tell a flat from the rest of an address. */
  houseAddress?: string;
}

interface Sheet extends Letter {
  doc: Pdf;
  words: Words;
  sum: (amount: number) => string;
  day: (at: Date | string) => string;
}

/** @param letter its invoice has been issued */
export async function renderPdf(letter: Letter): Promise<Buffer> {
  const { invoice } = letter;
  const at = invoice.issuedAt ?? invoice.createdAt;
  const info = {
    Title: titleOf(invoice),
    Author: invoice.seller.name,
    CreationDate: at,
    ModDate: at,
  };
  const doc = await newPaper({
    margin: MARGIN,
    bufferPages: true,
    lang: invoiceWords(invoice.language).locale,
    displayTitle: true,
    info,
  });
  const done = bytesOf(doc);
  draw(doc, letter);
  doc.end();
  return done;
}

/** Issued invoices in one document, each from a new page. They ask for what is still to be paid. */
export async function renderLetters(
  packed: Packed<InvoiceDoc>,
  houses: Readonly<Record<string, { timeZone: string; address: string }>>,
  title: string,
): Promise<Buffer> {
  const invoices = await unpack(packed);
  const { locale: language } = invoiceWords(invoices[0]?.language ?? "en");
  return drawPdf({ title, language, margin: MARGIN, bufferPages: true }, (doc) => {
    for (const invoice of invoices) {
      const { timeZone = "UTC", address = "" } = houses[invoice.buildingId] ?? {};
      doc.addPage();
      draw(doc, { invoice, timeZone, houseAddress: address });
      doc.flushPages();
    }
  });
}

const titleOf = ({ kind, language, number }: InvoiceDoc): string =>
  `${invoiceWords(language)[kind === "invoice" ? "invoice" : "creditNote"]} ${number}`;

/** Begins on the current page, which must be the only buffered one. */
function draw(doc: Pdf, letter: Letter): void {
  const { invoice, timeZone } = letter;
  const words = invoiceWords(invoice.language);
  const { locale } = words;
  const day = (time: Date | string): string =>
    (typeof time === "string"
      ? DateTime.fromISO(time)
      : DateTime.fromJSDate(time, { zone: timeZone })
    )
      .setLocale(locale)
      .toLocaleString(DateTime.DATE_MED);
  const sum = (amount: number): string =>
    sumText(locale, { amount, currency: invoice.currency }, "code");
  const sheet: Sheet = { ...letter, doc, words, sum, day };
  head(sheet, titleOf(invoice));
  lines(sheet);
  totals(sheet);
  closing(sheet);
  previousBalance(sheet);
  paymentCode(sheet);
  pageNumbers(sheet);
}

function bytesOf(doc: PDFKit.PDFDocument): Promise<Buffer> {
  const pieces: Buffer[] = [];
  doc.on("data", (piece: Buffer) => pieces.push(piece));
  return new Promise((resolve, reject) => {
    doc.on("end", () => resolve(Buffer.concat(pieces)));
    doc.on("error", reject);
  });
}

function head({ doc, invoice, words, day, houseAddress }: Sheet, title: string): void {
  const { seller, buyer, issuedAt, dueAt, period, corrects } = invoice;
  doc.font("bold").fontSize(11).text(seller.name);
  doc.font("regular").fontSize(SMALL).fillColor(GREY).text(seller.address);
  if (seller.taxId) doc.text(`${words.taxId}: ${seller.taxId}`);
  drawWindow(doc, seller, [
    buyer.name,
    ...splitAddress(buyer.address, houseAddress, invoice.language),
  ]);
  const facts: (string | false | null)[] = [
    issuedAt && `${words.date}: ${day(issuedAt)}`,
    dueAt && restOf(invoice) > 0 && `${words.due}: ${day(dueAt)}`,
    period && `${words.period}: ${day(period.from)} – ${day(period.to)}`,
    corrects && `${words.corrects}: ${corrects.number}`,
    buyer.taxId && `${buyer.name}, ${words.taxId}: ${buyer.taxId}`,
  ];
  doc.font("bold").fontSize(15).text(title);
  doc.font("regular").fontSize(NORMAL).moveDown(0.4);
  for (const fact of facts) if (fact) doc.text(fact);
  doc.moveDown(1.2);
}

function lines({ doc, invoice, words, sum }: Sheet): void {
  const { locale } = words;
  const titles = [
    words.text,
    words.quantity,
    words.unitPrice,
    words.taxRate,
    words.amount,
  ];
  const right = { align: { x: "right" } } as const;
  doc.table({
    columnStyles: WIDTHS.map((width, column) => ({ width, ...(column > 0 && right) })),
    defaultStyle: {
      border: { top: 0, left: 0, right: 0, bottom: 0.5 },
      borderColor: RULE,
      padding: 4,
    },
    data: [
      titles.map((text) => ({ text, font: { src: "bold", size: SMALL } })),
      ...invoice.lines.map(({ text, quantity, unitPrice, taxRate, gross }) => [
        text,
        numberText(locale, quantity, 3),
        sum(unitPrice),
        percentText(locale, taxRate),
        sum(gross),
      ]),
    ],
  });
  doc.font("regular").fontSize(NORMAL).moveDown(0.6);
}

function totals({ doc, invoice, words, sum }: Sheet): void {
  const { locale } = words;
  const rows = [
    [words.net, sum(invoice.net)],
    ...invoice.taxes
      .filter(({ category }) => category === "S")
      .map(({ rate, tax }) => [words.tax({ rate: percentText(locale, rate) }), sum(tax)]),
  ];
  const total = [words.total, sum(invoice.total)].map((text) => ({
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
  doc.font("regular").fontSize(NORMAL).moveDown(1);
}

function closing({ doc, invoice, words, sum, day }: Sheet): void {
  const { taxes, kind, paid, seller, reference, dueAt, note } = invoice;
  for (const { category } of taxes)
    if (category !== "S") doc.text(words.untaxed[category]);
  if (note) doc.moveDown(0.6).text(note);
  if (kind === "credit_note") return;
  const rest = restOf(invoice);
  doc.moveDown(0.6);
  if (rest <= 0) {
    doc.text(words.paid({ amount: sum(paid) }));
    return;
  }
  if (paid > 0) doc.text(words.settled({ amount: sum(paid) }));
  if (dueAt) doc.text(words.transfer({ amount: sum(rest), due: day(dueAt) }));
  if (seller.iban) doc.text(`${words.iban}: ${groupedReference(seller.iban)}`);
  if (reference) doc.text(`${words.reference}: ${groupedReference(reference)}`);
}

/** It is no part of the invoice's total, nor of the transfer that is asked for. */
function previousBalance({ doc, invoice, words, sum }: Sheet): void {
  const { previousBalance: balance, kind } = invoice;
  if (typeof balance !== "number" || kind !== "invoice") return;
  doc.moveDown(0.6);
  if (balance < 0) doc.text(words.previousCredit({ amount: sum(-balance) }));
  else
    doc.text(
      `${words.previousBalance({ amount: sum(balance) })}${balance > 0 ? ` ${words.notIncluded}` : ""}`,
    );
}

function paymentCode({ doc, invoice, words }: Sheet): void {
  const content = epcOf(invoice);
  if (!content) return;
  if (doc.y + QR_GAP + QR_SIZE > doc.page.maxY()) doc.addPage();
  const top = doc.y + QR_GAP;
  drawQr(doc, content, MARGIN, top, QR_SIZE);
  doc.fontSize(SMALL).fillColor(GREY);
  doc.text(words.scan, MARGIN + QR_SIZE + QR_GAP, top, { width: 160 }).fillColor("black");
}

function pageNumbers({ doc, words }: Sheet): void {
  const { start, count } = doc.bufferedPageRange();
  for (let page = 0; page < count && count > 1; page++) {
    doc.switchToPage(start + page);
    // Below the margin, where a text would begin a new page.
    doc.page.margins.bottom = 0;
    doc
      .fontSize(SMALL)
      .text(words.page({ page: page + 1, pages: count }), MARGIN, doc.page.height - 36, {
        align: "center",
      });
  }
}

/** Renders reminder letters as a PDF in A4, laid out for a window envelope. This code runs in a worker thread. */

import { drawAddressWindow, splitAddress, toOneLine } from "#shared/documents/envelope";
import { drawPdf, type Pdf } from "#shared/documents/pdf";
import { type Messages, messages } from "#shared/messages";
import { formatCurrency } from "#shared/money";
import { formatLocalDay } from "#shared/text/date-format";
import { formatInGroups } from "../../documents/basics/reference.ts";
import type { Language, Party } from "../../documents/invoices/model.ts";
import type { Notice } from "./notice.ts";

export interface Letter extends Notice {
  from: Pick<Party, "name" | "address">;
  to: Pick<Party, "name" | "address">;
  house: Pick<Party, "name" | "address">;
  /** The names of the flats that the debts concern, by id. */
  flats: Readonly<Record<string, string>>;
  /** The manager who prints the letter. They sign it, and are named as the contact for questions. */
  signer: { name: string; firm: string; phone: string | null; email: string | null };
  payBy: string;
  language: Language;
  today: string;
}

const MARGIN = 56;
const BODY_FONT_SIZE = 9.5;
/** The height in points of the letter's final part, from the request for payment to the last line. */
const CLOSING_HEIGHT = 220;

/** Renders the letters into one PDF, with each letter beginning on a new page. */
export function renderReminders(letters: readonly Letter[]): Promise<Buffer> {
  const language = letters[0]?.language ?? "en";
  const { title } = messages(language).reminder;
  return drawPdf({ title, language, margin: MARGIN }, (pdf) => {
    for (const letter of letters) drawLetter(pdf, letter);
  });
}

interface DrawContext {
  pdf: Pdf;
  letter: Letter;
  texts: Messages;
  formatDay(text: string): string;
  formatAmount(amount: number): string;
}

function drawLetter(pdf: Pdf, letter: Letter): void {
  const texts = messages(letter.language);
  const { locale } = texts.formats;
  const context: DrawContext = {
    pdf,
    letter,
    texts,
    formatDay: (text) => formatLocalDay(text, locale),
    formatAmount: (amount) =>
      formatCurrency(locale, { amount, currency: letter.currency }, "code"),
  };
  drawHead(context);
  drawDebts(context);
  // Start a new page if necessary, so that the payment details and the signature stay together.
  if (pdf.y + CLOSING_HEIGHT > pdf.page.maxY()) pdf.addPage();
  drawPayment(context);
  drawClosing(context);
}

function drawHead({ pdf, letter, texts, formatDay }: DrawContext): void {
  const { from, to, house, language, today } = letter;
  const { reminder: words, invoice: labels } = texts;
  const flats = Object.values(letter.flats).filter(Boolean);
  pdf.addPage().font("bold").fontSize(11).text(from.name);
  pdf.font("regular").fontSize(8).text(from.address);
  drawAddressWindow(pdf, from, [
    to.name,
    ...splitAddress(to.address, house.address, language),
  ]);
  pdf.font("bold").fontSize(15).text(words.title);
  pdf
    .font("regular")
    .fontSize(BODY_FONT_SIZE)
    .moveDown(0.4)
    .text(`${labels.date}: ${formatDay(today)}`);
  pdf.text(`${words.building}: ${house.name}, ${toOneLine(house.address)}`);
  if (flats.length > 0)
    pdf.text(`${words.flats({ count: flats.length })}: ${flats.join(", ")}`);
  pdf
    .moveDown()
    .text(words.greeting({ name: to.name }))
    .moveDown(0.6);
  pdf.text(words.intro).moveDown(0.6);
}

function drawDebts({ pdf, letter, texts, formatDay, formatAmount }: DrawContext): void {
  const { debts, total, flats } = letter;
  const { invoice: labels } = texts;
  const hasSeveralFlats = Object.keys(flats).length > 1;
  const bold = (cells: readonly string[]) =>
    cells.map((text) => ({ text, font: { src: "bold", size: 9 } }));
  pdf.fontSize(9).table({
    columnStyles: [{ width: 95 }, { width: "*" }, { width: 100, align: { x: "right" } }],
    defaultStyle: {
      border: { top: 0, left: 0, right: 0, bottom: 0.5 },
      borderColor: "#bbbbbb",
      padding: 4,
    },
    data: [
      bold([labels.due, labels.text, labels.amount]),
      ...debts.map(({ kind, number, text, period, dueOn, rest, unitId }) => [
        formatDay(dueOn),
        [
          number ?? texts["statement/kinds"][kind],
          hasSeveralFlats && unitId && flats[unitId],
          text,
          period && `${formatDay(period.from)} – ${formatDay(period.to)}`,
        ]
          .filter(Boolean)
          .join(" · "),
        formatAmount(rest),
      ]),
      bold(["", labels.total, formatAmount(total)]),
    ],
  });
  pdf.font("regular").fontSize(BODY_FONT_SIZE).moveDown();
}

function drawPayment({ pdf, letter, texts, formatDay, formatAmount }: DrawContext): void {
  const { total, payBy, payee, iban, reference } = letter;
  const { reminder: words, invoice: labels } = texts;
  const paymentValues = { amount: formatAmount(total), due: formatDay(payBy) };
  pdf
    .font("bold")
    .text(iban ? labels.transfer(paymentValues) : words.pay(paymentValues))
    .font("regular");
  if (!iban) return;
  pdf.moveDown(0.4).text(`${words.payee}: ${payee}`);
  pdf.text(`${labels.iban}: ${formatInGroups(iban)}`);
  pdf.text(`${labels.reference}: ${formatInGroups(reference)}`);
}

function drawClosing({
  pdf,
  letter: { signer, from },
  texts: { reminder: words },
}: DrawContext): void {
  const { name, firm, phone, email } = signer;
  pdf.moveDown().text(`${words.ignore} ${words.questions}`);
  pdf.moveDown().text(words.closing).moveDown(2);
  const lines = [
    name,
    firm || words.onBehalf({ name: from.name }),
    phone && `${words.phone}: ${phone}`,
    email && `${words.email}: ${email}`,
  ];
  for (const line of lines) if (line) pdf.text(line);
}

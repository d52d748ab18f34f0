/** Renders reminders on A4, for an envelope with a window. Runs in a worker thread. */

import { DateTime } from "luxon";
import { drawWindow, splitAddress } from "#shared/documents/envelope";
import { drawPdf, type Pdf } from "#shared/documents/pdf";
import { messages } from "#shared/messages";
import { sumText } from "#shared/money";
import type { Language, Party } from "../invoices/model.ts";
import type { Notice } from "./notice.ts";

export interface Letter extends Notice {
  from: Pick<Party, "name" | "address">;
  to: Pick<Party, "name" | "address">;
  /** The building's. */
  houseAddress: string;
  language: Language;
  today: string;
}

const MARGIN = 56;
const inFours = (code: string): string => code.replace(/(.{4})(?=.)/g, "$1 ");

/** Each begins on a new page. */
export function renderReminders(letters: readonly Letter[]): Promise<Buffer> {
  const language = letters[0]?.language ?? "en";
  const { title } = messages(language).reminder;
  return drawPdf({ title, language, margin: MARGIN }, (pdf) => {
    for (const letter of letters) draw(pdf, letter);
  });
}

function draw(pdf: Pdf, letter: Letter): void {
  const { from, to, currency, total, debts, iban, reference } = letter;
  const all = messages(letter.language);
  const { reminder: words, invoice: labels, formats } = all;
  const day = (text: string): string =>
    DateTime.fromISO(text).setLocale(formats.locale).toLocaleString(DateTime.DATE_MED);
  const sum = (amount: number): string =>
    sumText(formats.locale, { amount, currency }, "code");
  const bold = (texts: readonly string[]) =>
    texts.map((text) => ({ text, font: { src: "bold", size: 9 } }));

  pdf.addPage().font("bold").fontSize(11).text(from.name);
  pdf.font("regular").fontSize(8).text(from.address);
  drawWindow(pdf, from, [
    to.name,
    ...splitAddress(to.address, letter.houseAddress, letter.language),
  ]);
  pdf.font("bold").fontSize(15).text(words.title);
  pdf
    .font("regular")
    .fontSize(9.5)
    .text(`${labels.date}: ${day(letter.today)}`)
    .moveDown();
  pdf.text(all.mail.greeting({ name: to.name, hasName: true })).moveDown(0.6);
  pdf.text(words.intro).moveDown(0.6);
  pdf.fontSize(9).table({
    columnStyles: [{ width: 80 }, { width: "*" }, { width: 100, align: { x: "right" } }],
    defaultStyle: {
      border: { top: 0, left: 0, right: 0, bottom: 0.5 },
      borderColor: "#bbbbbb",
      padding: 4,
    },
    data: [
      bold([labels.due, labels.text, labels.amount]),
      ...debts.map(({ kind, number, text, period, dueOn, rest }) => [
        day(dueOn),
        [
          number ?? all["statement/kinds"][kind],
          text,
          period && `${day(period.from)} – ${day(period.to)}`,
        ]
          .filter(Boolean)
          .join(" · "),
        sum(rest),
      ]),
      bold(["", labels.total, sum(total)]),
    ],
  });
  pdf.font("regular").fontSize(9.5).moveDown();
  pdf.text(words.pay({ amount: sum(total) }));
  if (iban) {
    const isCode = /^RF\d\d\w+$/.test(reference);
    pdf.text(`${labels.iban}: ${inFours(iban)}`);
    pdf.text(`${labels.reference}: ${isCode ? inFours(reference) : reference}`);
  }
  pdf.moveDown(0.6).text(words.ignore);
}

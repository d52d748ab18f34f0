/** Renders a statement of account on A4. Runs in a worker thread. */
import { DateTime } from "luxon";
import { drawWindow, splitAddress } from "#shared/documents/envelope";
import { drawPdf } from "#shared/documents/pdf";
import { sumText } from "#shared/money";
import type { Language, Seller } from "../invoices/model.ts";
import type { AccountStatement } from "./statement.ts";
import { statementWords } from "./statement-words.ts";

export interface Printed {
  statement: AccountStatement;
  seller: Seller;
  /** The building's. */
  houseAddress?: string;
  language: Language;
  today: string;
}

const WIDTHS = [72, "*", 88, 88];
const RULE = "#bbbbbb";

export function renderAccount(printed: Printed): Promise<Buffer> {
  const { statement, seller, language, today } = printed;
  const { name, address, currency, from, to, opening, lines, closing } = statement;
  const words = statementWords(language);
  const day = (text: string): string =>
    DateTime.fromISO(text).setLocale(words.locale).toLocaleString(DateTime.DATE_MED);
  const sum = (amount: number): string =>
    currency === "" ? "" : sumText(words.locale, { amount, currency }, "code");
  const bold = (texts: readonly string[]) =>
    texts.map((text) => ({ text, font: { src: "bold", size: 8 } }));
  const result = closing > 0 ? words.owed : closing < 0 ? words.credit : words.settled;
  return drawPdf({ title: words.title, language }, (pdf) => {
    pdf.addPage().font("regular").fontSize(9.5);
    pdf.text([seller.name, seller.address, seller.iban].filter(Boolean).join(" · "));
    drawWindow(pdf, seller, [
      name,
      ...splitAddress(address, printed.houseAddress, language),
    ]);
    pdf.font("bold").fontSize(15).text(words.title);
    pdf.font("regular").fontSize(9.5);
    const end = { to: day(to ?? today) };
    pdf
      .text(from ? words.span({ from: day(from), ...end }) : words.until(end))
      .moveDown(1);
    pdf.fontSize(8).table({
      columnStyles: WIDTHS.map((width, column) => ({
        width,
        ...(column > 1 && { align: { x: "right" as const } }),
      })),
      defaultStyle: {
        border: { top: 0, left: 0, right: 0, bottom: 0.5 },
        borderColor: RULE,
        padding: 4,
      },
      data: [
        bold([words.day, words.text, words.amount, words.balance]),
        ...(from === null ? [] : [[day(from), words.broughtForward, "", sum(opening)]]),
        ...lines.map((line) => [
          day(line.day),
          [
            words.kinds[line.kind],
            line.movedOn && day(line.movedOn),
            line.number,
            line.text,
            line.period && `${day(line.period.from)} – ${day(line.period.to)}`,
          ]
            .filter(Boolean)
            .join(" · "),
          sum(line.amount),
          sum(line.balance),
        ]),
        bold(["", result, "", sum(Math.abs(closing))]),
      ],
    });
  });
}

/** Renders a statement of account on A4. Runs in a worker thread. */

import { drawAddressWindow, splitAddress } from "#shared/documents/envelope";
import { drawPdf } from "#shared/documents/pdf";
import { formatCurrency } from "#shared/money";
import { formatLocalDay } from "#shared/text/date-format";
import type { Language, Seller } from "../../documents/invoices/model.ts";
import type { AccountStatement } from "./statement.ts";
import { statementWords } from "./statement-words.ts";

export interface StatementPdfInput {
  statement: AccountStatement;
  seller: Seller;
  /** The building's address. It is used to separate the unit's name from the rest of the payer's address. */
  houseAddress?: string;
  language: Language;
  today: string;
}

const COLUMN_WIDTHS = [72, "*", 88, 88];
const LINE_COLOR = "#bbbbbb";

export function renderAccount(input: StatementPdfInput): Promise<Buffer> {
  const { statement, seller, language, today } = input;
  const { name, address, currency, from, to, opening, lines, reserved = 0 } = statement;
  const closing = statement.closing + reserved;
  const words = statementWords(language);
  const formatDay = (text: string): string => formatLocalDay(text, words.locale);
  const formatAmount = (amount: number): string =>
    currency === "" ? "" : formatCurrency(words.locale, { amount, currency }, "code");
  const bold = (texts: readonly string[]) =>
    texts.map((text) => ({ text, font: { src: "bold", size: 8 } }));
  const balanceLabel =
    closing > 0 ? words.owed : closing < 0 ? words.credit : words.settled;
  return drawPdf({ title: words.title, language }, (pdf) => {
    pdf.addPage().font("regular").fontSize(9.5);
    pdf.text([seller.name, seller.address, seller.iban].filter(Boolean).join(" · "));
    drawAddressWindow(pdf, seller, [
      name,
      ...splitAddress(address, input.houseAddress, language),
    ]);
    pdf.font("bold").fontSize(15).text(words.title);
    pdf.font("regular").fontSize(9.5);
    const end = { to: formatDay(to ?? today) };
    pdf
      .text(from ? words.span({ from: formatDay(from), ...end }) : words.until(end))
      .moveDown(1);
    pdf.fontSize(8).table({
      columnStyles: COLUMN_WIDTHS.map((width, column) => ({
        width,
        ...(column > 1 && { align: { x: "right" as const } }),
      })),
      defaultStyle: {
        border: { top: 0, left: 0, right: 0, bottom: 0.5 },
        borderColor: LINE_COLOR,
        padding: 4,
      },
      data: [
        bold([words.day, words.text, words.amount, words.balance]),
        ...(from === null
          ? []
          : [[formatDay(from), words.broughtForward, "", formatAmount(opening)]]),
        ...lines.map((line) => [
          formatDay(line.day),
          [
            words.kinds[line.kind],
            line.movedOn && formatDay(line.movedOn),
            line.failedAmount &&
              words.refundFailed({ sum: formatAmount(line.failedAmount) }),
            line.number,
            line.text,
            line.period &&
              `${formatDay(line.period.from)} – ${formatDay(line.period.to)}`,
          ]
            .filter(Boolean)
            .join(" · "),
          formatAmount(line.amount),
          formatAmount(line.balance),
        ]),
        ...(reserved > 0
          ? [["", words.reserved, formatAmount(reserved), formatAmount(closing)]]
          : []),
        bold(["", balanceLabel, "", formatAmount(Math.abs(closing))]),
      ],
    });
  });
}

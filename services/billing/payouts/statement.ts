/** Renders a provider's earnings for a period as an A4 PDF: each job, and the totals. */

import { DateTime } from "luxon";
import { drawPdf, type Pdf } from "#shared/documents/pdf";
import type { Language } from "#shared/languages";
import { sumText } from "#shared/money";
import { type EarningDoc, netOf } from "./model.ts";
import { earningsWords, type Words } from "./statement-words.ts";

export interface Statement {
  earnings: readonly EarningDoc[];
  from: Date | null;
  to: Date;
  /** How many older ones did not fit. */
  omitted?: number;
  language: Language;
}

export interface Total {
  currency: string;
  amount: number;
  commission: number;
  net: number;
}

/** Totals per currency, excluding fully refunded jobs. Pure. */
export function totalsOf(earnings: readonly EarningDoc[]): Total[] {
  const earned = earnings.filter(({ status }) => status !== "returned");
  return [...Map.groupBy(earned, ({ currency }) => currency)].map(([currency, some]) => {
    const sum = (of: (one: EarningDoc) => number): number =>
      some.reduce((all, one) => all + of(one), 0);
    return {
      currency,
      amount: sum((one) => one.amount),
      commission: sum((one) => one.commission),
      net: sum(netOf),
    };
  });
}

const WIDTHS = [68, "*", 72, 82, 72, 82];
const RULE = "#bbbbbb";

export function renderStatement({
  earnings,
  omitted,
  from,
  to,
  language,
}: Statement): Promise<Buffer> {
  const words = earningsWords(language);
  const day = (at: Date): string =>
    DateTime.fromJSDate(at, { zone: "utc" })
      .setLocale(words.locale)
      .toLocaleString(DateTime.DATE_MED);
  return drawPdf({ title: words.title, language }, (pdf) => {
    pdf.addPage();
    pdf.font("bold").fontSize(15).text(words.title);
    pdf
      .font("regular")
      .fontSize(9.5)
      .text(
        from
          ? words.span({ from: day(from), to: day(to) })
          : words.until({ to: day(to) }),
      )
      .moveDown(1);
    if (omitted) pdf.text(words.omitted({ count: omitted })).moveDown(1);
    if (earnings.length === 0) pdf.text(words.none);
    else drawTable(pdf, earnings, words, day);
  });
}

function drawTable(
  pdf: Pdf,
  earnings: readonly EarningDoc[],
  words: Words,
  day: (at: Date) => string,
): void {
  const sum = (amount: number, currency: string): string =>
    sumText(words.locale, { amount, currency }, "code");
  const bold = (texts: readonly string[]) =>
    texts.map((text) => ({ text, font: { src: "bold", size: 8 } }));
  const money = ({ amount, commission, net, currency }: Total): string[] =>
    [amount, commission, net].map((one) => sum(one, currency));
  const right = { align: { x: "right" } } as const;
  pdf.fontSize(8).table({
    columnStyles: WIDTHS.map((width, column) => ({ width, ...(column > 2 && right) })),
    defaultStyle: {
      border: { top: 0, left: 0, right: 0, bottom: 0.5 },
      borderColor: RULE,
      padding: 4,
    },
    data: [
      bold([
        words.day,
        words.job,
        words.status,
        words.amount,
        words.commission,
        words.net,
      ]),
      ...earnings.map((one) => [
        day(one.updatedAt),
        one.title,
        words.states[one.status],
        ...money({ ...one, net: netOf(one) }),
      ]),
      ...totalsOf(earnings).map((total) => bold([words.total, "", "", ...money(total)])),
    ],
  });
}

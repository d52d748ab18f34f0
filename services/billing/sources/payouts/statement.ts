/** Renders a provider's earnings for a period as an A4 PDF: each job, and the totals. */

import { drawPdf, type Pdf } from "#shared/documents/pdf";
import type { Language } from "#shared/languages";
import { formatCurrency } from "#shared/money";
import { getDateFormat } from "#shared/text/date-format";
import { computeNetEarning, type EarningDoc } from "./model.ts";
import { getStatementTexts, type StatementTexts } from "./statement-words.ts";

export interface Statement {
  earnings: readonly EarningDoc[];
  from: Date | null;
  to: Date;
  /** The number of older earnings that are left out because of the statement's size limit. */
  omitted?: number;
  language: Language;
}

export interface Total {
  currency: string;
  amount: number;
  commission: number;
  net: number;
}

/** Returns the totals for each currency, excluding fully refunded jobs. */
export function computeTotals(earnings: readonly EarningDoc[]): Total[] {
  const countedEarnings = earnings.filter(({ status }) => status !== "returned");
  return [...Map.groupBy(countedEarnings, ({ currency }) => currency)].map(
    ([currency, group]) => {
      const sumBy = (getAmount: (earning: EarningDoc) => number): number =>
        group.reduce((total, earning) => total + getAmount(earning), 0);
      return {
        currency,
        amount: sumBy((earning) => earning.amount),
        commission: sumBy((earning) => earning.commission),
        net: sumBy(computeNetEarning),
      };
    },
  );
}

const COLUMN_WIDTHS = [68, "*", 72, 82, 72, 82];
const BORDER_COLOR = "#bbbbbb";

export function renderStatement({
  earnings,
  omitted,
  from,
  to,
  language,
}: Statement): Promise<Buffer> {
  const labels = getStatementTexts(language);
  const formatDay = (at: Date): string => getDateFormat(labels.locale, "day").format(at);
  return drawPdf({ title: labels.title, language }, (pdf) => {
    pdf.addPage();
    pdf.font("bold").fontSize(15).text(labels.title);
    pdf
      .font("regular")
      .fontSize(9.5)
      .text(
        from
          ? labels.span({ from: formatDay(from), to: formatDay(to) })
          : labels.until({ to: formatDay(to) }),
      )
      .moveDown(1);
    if (omitted) pdf.text(labels.omitted({ count: omitted })).moveDown(1);
    if (earnings.length === 0) pdf.text(labels.none);
    else drawTable(pdf, earnings, labels, formatDay);
  });
}

function drawTable(
  pdf: Pdf,
  earnings: readonly EarningDoc[],
  labels: StatementTexts,
  formatDay: (at: Date) => string,
): void {
  const formatAmount = (amount: number, currency: string): string =>
    formatCurrency(labels.locale, { amount, currency }, "code");
  const bold = (texts: readonly string[]) =>
    texts.map((text) => ({ text, font: { src: "bold", size: 8 } }));
  const formatAmounts = ({ amount, commission, net, currency }: Total): string[] =>
    [amount, commission, net].map((value) => formatAmount(value, currency));
  const alignRight = { align: { x: "right" } } as const;
  pdf.fontSize(8).table({
    columnStyles: COLUMN_WIDTHS.map((width, column) => ({
      width,
      ...(column > 2 && alignRight),
    })),
    defaultStyle: {
      border: { top: 0, left: 0, right: 0, bottom: 0.5 },
      borderColor: BORDER_COLOR,
      padding: 4,
    },
    data: [
      bold([
        labels.day,
        labels.job,
        labels.status,
        labels.amount,
        labels.commission,
        labels.net,
      ]),
      ...earnings.map((earning) => [
        formatDay(earning.updatedAt),
        [
          earning.title,
          earning.startsAt && formatDay(new Date(earning.startsAt)),
          earning.overpaid &&
            labels.overpaid({ sum: formatAmount(earning.overpaid, earning.currency) }),
        ]
          .filter(Boolean)
          .join("\n"),
        labels.states[earning.status],
        ...formatAmounts({ ...earning, net: computeNetEarning(earning) }),
      ]),
      ...computeTotals(earnings).map((total) =>
        bold([labels.total, "", "", ...formatAmounts(total)]),
      ),
    ],
  });
}

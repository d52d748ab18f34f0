import type { VNode } from "preact";
import type { ChargePlan, ChargeRun } from "../../api/api.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { Badge } from "../../ui/page.tsx";
import { daysLater, formatPeriodName } from "../calendar.ts";
import { FlatLinks } from "../flats.tsx";
import { t as sheetTexts } from "../sheets/words.ts";
import { bases, intervals, t } from "./words.ts";

export const describePlan = (
  { amount, basis, interval, unitAmounts, to, earlierRates }: ChargePlan,
  currency: string,
): string =>
  [
    `${formatMoney(amount, currency)} ${bases[basis]}`,
    unitAmounts?.some((unitAmount) => unitAmount.amount !== null) &&
      sheetTexts.ownAmounts,
    intervals[interval],
    ...earlierRates
      .slice(-1)
      .map(({ until }) => t.since({ day: formatDay(daysLater(until, 1)) })),
    to && t.until({ day: formatDay(to) }),
  ]
    .filter(Boolean)
    .join(" · ");

export const formatRunName = (run: ChargeRun, plan: ChargePlan | undefined): string =>
  [run.imported ? t.imported : plan?.name, formatPeriodName(run.period)]
    .filter(Boolean)
    .join(", ");

export function RunStatus({
  run: { status, drafts, issued, credited },
}: {
  run: ChargeRun;
}): VNode | null {
  if (status === "issuing" || status === "crediting")
    return <Badge tone="info">{t[status]}</Badge>;
  if (drafts > 0) return <Badge tone="warning">{t.toIssue}</Badge>;
  if (issued > credited) return <Badge tone="success">{t.issued}</Badge>;
  return status === "cancelled" || credited > 0 ? <Badge>{t.cancelled}</Badge> : null;
}

export const MissingPayerWarning = ({
  units,
}: {
  units: ChargeRun["open"];
}): VNode | null =>
  units.length === 0 ? null : (
    <p class="alert alert-warning">
      {t.withoutPayer}{" "}
      <FlatLinks
        class="alert-link"
        flats={units.map(({ unitId, unitName, days }) => ({
          unitId,
          unitName: `${unitName} (${t.days({ count: days })})`,
        }))}
      />
    </p>
  );

export const ChargeTable = (props: {
  charges: readonly {
    unitId?: string;
    unitName: string;
    name: string | null;
    detail: string;
    amount: number;
  }[];
  currency: string;
}): VNode => (
  <table class="table figures">
    <thead>
      <tr>
        <th>{t.unit}</th>
        <th>{t.payer}</th>
        <th class="figure-cell">{t.amount}</th>
      </tr>
    </thead>
    <tbody>
      {props.charges.map(({ unitId, unitName, name, detail, amount }, index) => (
        <tr key={index}>
          <td>{unitId ? <FlatLinks flats={[{ unitId, unitName }]} /> : unitName}</td>
          <td>
            {name}
            <div class="small text-body-secondary">{detail}</div>
          </td>
          <td class="figure-cell">{formatMoney(amount, props.currency)}</td>
        </tr>
      ))}
    </tbody>
  </table>
);

/** The page that imports a fee plan's individual amount for each flat from a spreadsheet. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type ChargePlan } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { useZones } from "../../invoices/parts.tsx";
import { formatMoney } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Page } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { formatPeriodName, listPeriods } from "../calendar.ts";
import { columns } from "../fees/words.ts";
import { WithCurrency } from "../money-page.tsx";
import { Changes } from "./changes.tsx";
import { t } from "./words.ts";

export default function UnitAmounts({ id }: { id: string }): VNode {
  return (
    <Page title={t.importAmounts} back={`/app/money/plans/${id}`}>
      <WhenLoaded query={useApi("/charge-plans/{id}", { path: { id } })}>
        {(plan) => (
          <WithCurrency buildingId={plan.buildingId}>
            {(currency) => <ImportForm plan={plan} currency={currency} />}
          </WithCurrency>
        )}
      </WhenLoaded>
    </Page>
  );
}

function ImportForm({ plan, currency }: { plan: ChargePlan; currency: string }): VNode {
  const { id, name, buildingId } = plan;
  const { route } = useLocation();
  const { current, periods } = listPeriods(plan, getToday(useZones()(buildingId)));
  const [period, setPeriod] = useState(current);
  return (
    <>
      <p class="fw-semibold">{name}</p>
      <div class="d-flex mb-3">
        <ControlledSelect
          label={t.firstPeriod}
          value={period}
          choices={periods.map((value) => [value, formatPeriodName(value)])}
          onChange={setPeriod}
        />
      </div>
      <TableImport
        request={(file, query) =>
          api.post("/charge-plans/{id}/unit-amounts/import", {
            path: { id },
            file,
            query: { ...query, period },
          })
        }
        dependsOn={period}
        columns={{
          unit: columns.unit,
          amount: columns.amount,
          direction: columns.direction,
        }}
        help={t.amountsHelp}
        submit={t.saveAmounts}
        onDone={() => {
          showToast(t.imported);
          route(`/app/money/plans/${id}?period=${period}`);
        }}
      >
        {({ total, unchanged, unlisted, changes }) => (
          <>
            <p>
              {t.total({ sum: formatMoney(total, currency) })}{" "}
              {unchanged > 0 && t.unchanged({ count: unchanged })}
            </p>
            {unlisted > 0 && (
              <p class="alert alert-warning">{t.unlisted({ count: unlisted })}</p>
            )}
            <Changes
              changes={changes}
              format={(amount) => formatMoney(amount, currency)}
            />
          </>
        )}
      </TableImport>
    </>
  );
}

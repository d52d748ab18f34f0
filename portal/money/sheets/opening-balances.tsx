/**
 * The page that imports opening balances from a spreadsheet: what each payer owed or had prepaid in the previous
 * bookkeeping system.
 */

import type { VNode } from "preact";
import { useId, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type ChargePlan } from "../../api/api.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { describeBalance } from "../../invoices/parts.tsx";
import { formatDay, formatMoney } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { Page } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { firstOfMonth } from "../calendar.ts";
import { t as feeTexts, payers } from "../fees/words.ts";
import { WithCurrency } from "../money-page.tsx";
import { Changes } from "./changes.tsx";
import { columns, t } from "./words.ts";

export default function OpeningBalances(): VNode {
  return (
    <Page title={t.importBalances} back="/app/money/payers">
      <WithCurrency buildingId={useBuilding().id}>
        {(currency) => <ImportForm currency={currency} />}
      </WithCurrency>
    </Page>
  );
}

function ImportForm({ currency }: { currency: string }): VNode {
  const { id, timeZone } = useBuilding();
  const { route } = useLocation();
  const dayId = useId();
  const [day, setDay] = useState(firstOfMonth(getToday(timeZone)));
  const [payer, setPayer] = useState<ChargePlan["payer"]>("owner");
  const [positive, setPositive] = useState<"debt" | "credit">("debt");
  return (
    <>
      <div class="d-flex flex-wrap gap-3 mb-3">
        <div>
          <label class="form-label small mb-1" for={dayId}>
            {t.day}
          </label>
          <input
            id={dayId}
            type="date"
            class="form-control"
            defaultValue={day}
            max={getToday(timeZone)}
            // Years below 1000 are ignored, because the value passes through 0002, 0020 and 0202 while the user types
            // the year.
            onChange={({ currentTarget: { value } }) => value > "1" && setDay(value)}
            onBlur={({ currentTarget }) => setDay(currentTarget.value)}
          />
        </div>
        <ControlledSelect
          label={feeTexts.whoPays}
          value={payer}
          choices={Object.entries(payers)}
          onChange={(next) => setPayer(next as typeof payer)}
        />
        <ControlledSelect
          label={t.positive}
          value={positive}
          choices={[
            ["debt", columns.debt],
            ["credit", columns.credit],
          ]}
          onChange={(next) => setPositive(next as typeof positive)}
        />
      </div>
      <TableImport
        request={(file, query) =>
          api.post("/buildings/{id}/opening-balances/import", {
            path: { id },
            file,
            query: { ...query, day, payer, positive, replace: true },
          })
        }
        dependsOn={`${day} ${payer} ${positive}`}
        columns={columns}
        help={t.balancesHelp}
        submit={t.bookBalances}
        onDone={() => {
          showToast(t.imported);
          route("/app/money/payers?show=all");
        }}
      >
        {({ debt, credit, unchanged, changes }) => {
          const replacedCount = changes.filter(({ before }) => before !== null).length;
          const otherDay = changes.find(
            ({ beforeDay = day }) => beforeDay !== day,
          )?.beforeDay;
          return (
            <>
              <p>
                {t.sums({
                  day: formatDay(day),
                  debt: formatMoney(debt, currency),
                  credit: formatMoney(credit, currency),
                })}{" "}
                {unchanged > 0 && t.unchanged({ count: unchanged })}
              </p>
              {credit > debt && <p class="alert alert-warning">{t.mostlyCredit}</p>}
              {replacedCount > 0 && (
                <p class="alert alert-warning">
                  {t.replaces({ count: replacedCount })}{" "}
                  {otherDay &&
                    t.otherDay({ before: formatDay(otherDay), after: formatDay(day) })}
                </p>
              )}
              {changes.length > 0 && (
                <ClosedPeriodNotice date={otherDay && otherDay < day ? otherDay : day} />
              )}
              <Changes
                changes={changes.map((change) => ({
                  ...change,
                  unitName: change.unitNames.join(", "),
                }))}
                format={(amount) => describeBalance(amount, currency)}
              />
            </>
          );
        }}
      </TableImport>
    </>
  );
}

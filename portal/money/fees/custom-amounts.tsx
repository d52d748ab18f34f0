/** Shows and sets custom amounts, which single flats pay instead of the amount that their fee plan computes. */

import type { VNode } from "preact";
import { api, type ChargePlan } from "../../api/api.ts";
import { formatDay, formatMoney, toMinorUnits } from "../../language/format.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Select } from "../../ui/fields.tsx";
import { CurrencyField } from "../../ui/number-field.tsx";
import { Card } from "../../ui/page.tsx";
import { common } from "../../ui/words.ts";
import { formatPeriodName } from "../calendar.ts";
import { FlatLinks, useFlats } from "../flats.tsx";
import { t as sheetTexts } from "../sheets/words.ts";
import { t as moneyTexts } from "../words.ts";
import { explain, t } from "./words.ts";

export function SetCustomAmount(props: {
  plan: ChargePlan;
  currency: string;
  period: string;
  periods: readonly string[];
  unitId: string | undefined;
}): VNode {
  const { plan, currency, period, periods } = props;
  const flats = useFlats().all;
  return (
    <DialogButton
      title={t.setOwnAmount}
      submit={common.save}
      explain={explain}
      onSubmit={({ text }) =>
        api.put("/charge-plans/{id}/unit-amounts", {
          path: { id: plan.id },
          body: {
            period: text("period"),
            units: [
              {
                unitId: text("unitId"),
                amount:
                  text("amount") === "" ? null : toMinorUnits(text("amount"), currency),
              },
            ],
          },
        })
      }
    >
      <p>
        {t.ownAmountHelp} {t.editHelp}
      </p>
      <Select
        name="unitId"
        label={t.unit}
        choices={[
          ["", moneyTexts.choose],
          ...flats.map(({ unitId, unitName }) => [unitId, unitName] as const),
        ]}
        initial={props.unitId}
      />
      <CurrencyField
        name="amount"
        label={t.amount}
        help={t.blankAmountHelp}
        currency={currency}
        min={0}
        optional
      />
      <Select
        name="period"
        label={sheetTexts.firstPeriod}
        choices={periods.map((value) => [value, formatPeriodName(value)])}
        initial={period}
      />
    </DialogButton>
  );
}

export function CustomAmounts({
  plan: { unitAmounts = [] },
  currency,
}: {
  plan: ChargePlan;
  currency: string;
}): VNode | null {
  const rows = useFlats()
    .all.map((flat) => ({
      flat,
      amounts: unitAmounts.filter(({ unitId }) => unitId === flat.unitId),
    }))
    .filter(({ amounts }) => amounts.some(({ amount }) => amount !== null));
  if (rows.length === 0) return null;
  return (
    <Card title={t.ownAmounts}>
      <table class="table figures mb-0">
        <thead>
          <tr>
            <th>{t.unit}</th>
            <th class="figure-cell">{t.amount}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ flat, amounts }) => (
            <tr key={flat.unitId}>
              <td>
                <FlatLinks flats={[flat]} />
              </td>
              <td class="text-end">
                {amounts.map(({ from, amount }) => (
                  <div key={from}>
                    {amount === null ? t.byPlan : formatMoney(amount, currency)}{" "}
                    <span class="text-body-secondary">
                      {t.since({ day: formatDay(from) })}
                    </span>
                  </div>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}

/** Shows and edits the first day and the opening balance of the building's bank account. */

import type { VNode } from "preact";
import { api } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { formatDay, formatMoney, toMinorUnits } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { CurrencyField } from "../../ui/number-field.tsx";
import { Heading } from "../../ui/page.tsx";
import { explain, t } from "./words.ts";

/** The lowest opening balance, in minor units. It is negative because a bank account may be overdrawn. */
const MIN_BALANCE = -(10 ** 14);

export function OpeningBalance({ currency }: { currency: string }): VNode {
  const { id, timeZone } = useBuilding();
  const path = { id };
  return (
    <WhenLoaded query={useApi("/buildings/{id}/bank-account", { path })}>
      {({ firstDay, openingBalance, suggestion }) => (
        <>
          <Heading text={t.bankAccount}>
            <DialogButton
              title={firstDay ? t.correctOpening : t.enterOpening}
              isEditing
              explain={explain}
              onSubmit={({ text }) =>
                api.put("/buildings/{id}/bank-account", {
                  path,
                  body: {
                    firstDay: text("firstDay"),
                    openingBalance: toMinorUnits(text("openingBalance"), currency),
                  },
                })
              }
            >
              <p>{t.openingHelp}</p>
              <ClosedPeriodNotice date={firstDay ?? suggestion?.firstDay} />
              <Field
                name="firstDay"
                label={t.firstDay}
                type="date"
                initial={firstDay ?? suggestion?.firstDay}
                max={getToday(timeZone)}
              />
              <CurrencyField
                name="openingBalance"
                label={t.openingBalance}
                currency={currency}
                min={MIN_BALANCE}
                initial={openingBalance ?? suggestion?.openingBalance}
                help={
                  suggestion
                    ? t.suggested({
                        on: formatDay(suggestion.firstDay),
                        sum: formatMoney(suggestion.openingBalance, currency),
                      })
                    : undefined
                }
              />
            </DialogButton>
          </Heading>
          <p>
            {firstDay
              ? t.opened({
                  on: formatDay(firstDay),
                  sum: formatMoney(openingBalance ?? 0, currency),
                })
              : t.noOpening}
          </p>
        </>
      )}
    </WhenLoaded>
  );
}

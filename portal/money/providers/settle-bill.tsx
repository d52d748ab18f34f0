/** The dialog in which a manager says how a bill was paid. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type JobBill } from "../../api/api.ts";
import { useApi, useList } from "../../api/hooks.ts";
import { ApiError } from "../../api/problem.ts";
import { DayField } from "../../invoices/fields.tsx";
import { formatDay, formatMoney } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { CheckField } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { PagedList, WhenLoaded } from "../../ui/loaded.tsx";
import { showToast } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { explain, t } from "./words.ts";

export function SettleBillButton({ bill }: { bill: JobBill }): VNode {
  const { id, version, title, amount, currency } = bill;
  // What the debits are less than the bill, once the server has asked about it.
  const [missing, setMissing] = useState(0);
  async function settle({ has, getAll, optional, text }: FormValues): Promise<void> {
    const body = has("debit")
      ? {
          transferIds: getAll("debit"),
          isPaidInFull: has("paidInFull"),
          discount: Number(text("discount")),
        }
      : { paidOn: optional("day") };
    try {
      await api.post("/job-bills/{id}/settle", { path: { id }, version, body });
    } catch (error) {
      if (error instanceof ApiError && error.code === "BILL_DISCOUNT_UNUSUAL")
        setMissing((error.problem.conflicts as [{ amount: number }])[0].amount);
      throw error;
    }
  }
  return (
    <DialogButton
      title={t.settle}
      class="btn-sm"
      explain={explain}
      onSubmit={settle}
      onDone={() => showToast(common.saved)}
    >
      <p class="fw-semibold">
        {title}: {formatMoney(amount, currency)}
      </p>
      <p>{t.settleHelp}</p>
      <PaymentFields bill={bill} />
      {missing > 0 && (
        <CheckField
          key={missing}
          name="discount"
          value={String(missing)}
          label={t.confirmDiscount({ sum: formatMoney(missing, currency) })}
        />
      )}
    </DialogButton>
  );
}

function PaymentFields({ bill }: { bill: JobBill }): VNode {
  const { id, timeZone } = useBuilding();
  const [isUnlisted, setUnlisted] = useState(false);
  return (
    <WhenLoaded query={useApi("/buildings/{id}/statements", { path: { id } })}>
      {({ items }) => {
        const hasStatements = items.some(({ withdrawal }) => !withdrawal);
        return (
          <>
            {hasStatements && (
              <CheckField
                name="unlisted"
                label={t.onNoStatement}
                onChange={setUnlisted}
              />
            )}
            {hasStatements && !isUnlisted ? (
              <Debits bill={bill} />
            ) : (
              <DayField zone={timeZone} />
            )}
          </>
        );
      }}
    </WhenLoaded>
  );
}

function Debits({ bill: { id, currency } }: { bill: JobBill }): VNode {
  const query = useList("/job-bills/{id}/debits", { path: { id } });
  const data = query.data?.filter(({ unused }) => unused > 0);
  return (
    <fieldset class="mb-3">
      <legend class="fs-6 fw-semibold">{t.whichDebits}</legend>
      <PagedList query={{ ...query, data }} empty={t.noDebits}>
        {(debits) =>
          debits.map(({ id, day, name, text, unused }) => (
            <CheckField
              key={id}
              name="debit"
              value={id}
              label={[formatMoney(unused, currency), formatDay(day), name, text]
                .filter(Boolean)
                .join(" · ")}
            />
          ))
        }
      </PagedList>
      <CheckField name="paidInFull" label={t.paidInFull} />
    </fieldset>
  );
}

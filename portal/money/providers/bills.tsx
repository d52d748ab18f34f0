/**
 * Lists the bills for marketplace jobs that the building has ordered on account, which means that it pays after the
 * work.
 */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type JobBill } from "../../api/api.ts";
import { useList } from "../../api/hooks.ts";
import { groupInFours } from "../../invoices/parts.tsx";
import { formatDay, formatMoney } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { ControlledSelect } from "../../ui/choice.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { PagedList } from "../../ui/loaded.tsx";
import { Badge, Heading, Rows } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { t as invoiceTexts } from "../invoices/words.ts";
import { JobRow } from "./job-row.tsx";
import { SettleBillButton } from "./settle-bill.tsx";
import { explain, statuses, t } from "./words.ts";

export function Bills(): VNode {
  const { path, query, route } = useLocation();
  const status =
    query.status === "paid" || query.status === "ordered" ? query.status : "open";
  const bills = useList("/buildings/{id}/job-bills", {
    path: { id: useBuilding().id },
    query: { status },
  });
  return (
    <>
      <Heading text={t.bills} />
      <p class="text-body-secondary">{t.billsHelp}</p>
      <div class="d-flex mb-3">
        <ControlledSelect
          label={invoiceTexts.show}
          value={status}
          choices={Object.entries(statuses)}
          onChange={(next) => route(`${path}?status=${next}`, true)}
        />
      </div>
      <PagedList query={bills} empty={t.noBills}>
        {(items) => (
          <Rows>
            {items.map((bill) => (
              <Bill key={bill.id} bill={bill} />
            ))}
          </Rows>
        )}
      </PagedList>
    </>
  );
}

function Bill({ bill }: { bill: JobBill }): VNode {
  const { id, version, status, title, reference } = bill;
  const sum = formatMoney(bill.amount, bill.currency);
  return (
    <JobRow
      job={bill}
      aside={
        <>
          {status !== "ordered" && <strong>{sum}</strong>}
          {bill.isDisputed && <Badge tone="danger">{t.disputed}</Badge>}
          {status === "open" && <SettleBillButton bill={bill} />}
          {status === "paid" && (
            <DialogButton
              title={t.reopen}
              explain={explain}
              class="btn-sm"
              onSubmit={() =>
                api.post("/job-bills/{id}/reopen", { path: { id }, version })
              }
              onDone={() => showToast(common.saved)}
            >
              <p class="fw-semibold">
                {title}: {sum}
              </p>
              <p>{t.reopenHelp}</p>
            </DialogButton>
          )}
        </>
      }
    >
      {t.reference({ reference })}
      {bill.payments?.map(({ day, amount, debit }) => (
        <div key={debit?.id ?? day}>
          {[
            t.paid({ sum: formatMoney(amount, bill.currency), day: formatDay(day) }),
            ...(debit ? [debit.name, debit.text] : [t.unconfirmed]),
          ]
            .filter(Boolean)
            .join(" · ")}
        </div>
      ))}
      {bill.overpaid ? (
        <div class="text-warning-emphasis">
          {t.overpaid({ sum: formatMoney(bill.overpaid, bill.currency) })}
        </div>
      ) : null}
      {status === "open" && (
        <div class="text-body">
          {bill.payee
            ? `${bill.payee.holder} · IBAN ${groupInFours(bill.payee.iban)}`
            : t.noIban}
        </div>
      )}
    </JobRow>
  );
}

/** The buttons for a manager's actions on an invoice, such as issuing it or recording a payment. */

import type { VNode } from "preact";
import { api, type Invoice } from "../api/api.ts";
import { toMinorUnits } from "../language/format.ts";
import { toLocalDay } from "../language/period.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, TextArea } from "../ui/fields.tsx";
import { ClosedPeriodNotice } from "./closed-period-notice.tsx";
import { AmountField, MoneyFields, readMoneyFields } from "./fields.tsx";
import { isOwed, useZones } from "./parts.tsx";
import { explain, t } from "./words.ts";
import { WriteOff } from "./write-off.tsx";

export function ManagerActions({ invoice }: { invoice: Invoice }): VNode {
  const { id, currency, accountId } = invoice;
  const zone = useZones()(invoice.buildingId);
  const path = { id };
  const creditableAmount =
    invoice.kind === "invoice" && invoice.number ? invoice.total - invoice.credited : 0;
  return (
    <div class="d-flex flex-wrap gap-2 mt-3">
      {invoice.status === "draft" && (
        <>
          <DialogButton
            title={t.issue}
            openerKind="primary"
            explain={explain}
            onSubmit={() => api.post("/invoices/{id}/issue", { path })}
          >
            <p>{t.issueHelp}</p>
          </DialogButton>
          <DialogButton
            title={t.discard}
            kind="danger"
            onSubmit={() => api.post("/invoices/{id}/discard", { path })}
          >
            <p>{t.discardHelp}</p>
          </DialogButton>
        </>
      )}
      {isOwed(invoice) && (
        <DialogButton
          title={t.record}
          explain={explain}
          onSubmit={(values) =>
            api.post("/invoices/{id}/receipts", {
              path,
              body: readMoneyFields(values, currency),
            })
          }
        >
          <MoneyFields
            currency={currency}
            zone={zone}
            initial={invoice.rest}
            max={invoice.rest}
          />
        </DialogButton>
      )}
      {creditableAmount > 0 && invoice.providerId && invoice.paid > 0 && (
        <p class="form-text w-100 mb-0">{t.refundInstead}</p>
      )}
      {creditableAmount > 0 && !invoice.providerId && (
        <DialogButton
          title={t.credit}
          explain={explain}
          onSubmit={({ text, has }) =>
            api.post("/invoices/{id}/credit-notes", {
              path,
              body: {
                amount: toMinorUnits(text("amount"), currency),
                reason: text("reason"),
                isMistake: has("isMistake"),
              },
            })
          }
        >
          <p>{t.creditHelp}</p>
          <AmountField
            currency={currency}
            initial={creditableAmount}
            max={creditableAmount}
          />
          <TextArea name="reason" label={t.reason} help={t.printed} rows={2} />
          <CheckField name="isMistake" label={t.isMistake} initial />
          <ClosedPeriodNotice
            date={invoice.issuedAt && toLocalDay(invoice.issuedAt, zone)}
          />
        </DialogButton>
      )}
      {invoice.kind === "credit_note" &&
        invoice.status === "issued" &&
        !invoice.corrects && (
          <DialogButton
            title={t.reverseRefund}
            explain={explain}
            onSubmit={({ text }) =>
              api.post("/invoices/{id}/credit-notes", {
                path,
                body: { reason: text("reason"), isMistake: true },
              })
            }
          >
            <p>{t.reverseRefundHelp}</p>
            <TextArea name="reason" label={t.reason} help={t.printed} rows={2} />
          </DialogButton>
        )}
      {accountId && isOwed(invoice) && (
        <WriteOff
          accountId={accountId}
          invoiceId={id}
          openAmount={invoice.rest}
          currency={currency}
          zone={zone}
        />
      )}
      {accountId && (
        <a class="btn btn-secondary" href={`/app/money/payers/${accountId}`}>
          {t.toAccount}
        </a>
      )}
      {invoice.runId && (
        <a class="btn btn-secondary" href={`/app/money/runs/${invoice.runId}`}>
          {t.toRun}
        </a>
      )}
      {invoice.unitId && (
        <a
          class="btn btn-secondary"
          href={`/app/people/${invoice.buildingId}/${invoice.unitId}`}
        >
          {t.toFlat}
        </a>
      )}
    </div>
  );
}

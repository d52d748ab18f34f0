/** What a manager can do with an invoice. */

import type { VNode } from "preact";
import { api, type Invoice } from "../api/api.ts";
import { minorUnits } from "../language/format.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, TextArea } from "../ui/fields.tsx";
import { ClosedNotice } from "./closed-notice.tsx";
import { AmountField, localDay, MoneyFields, moneyIn } from "./fields.tsx";
import { isOwed, useZones } from "./parts.tsx";
import { explain, t } from "./words.ts";
import { WriteOff } from "./write-off.tsx";

export function Managing({ of }: { of: Invoice }): VNode {
  const { id, currency, accountId } = of;
  const zone = useZones()(of.buildingId);
  const path = { id };
  const creditable = of.kind === "invoice" && of.number ? of.total - of.credited : 0;
  return (
    <div class="d-flex flex-wrap gap-2 mt-3">
      {of.status === "draft" && (
        <>
          <DialogButton
            title={t.issue}
            opener="primary"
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
      {isOwed(of) && (
        <DialogButton
          title={t.record}
          explain={explain}
          onSubmit={(values) =>
            api.post("/invoices/{id}/receipts", { path, body: moneyIn(values, currency) })
          }
        >
          <MoneyFields currency={currency} zone={zone} initial={of.rest} most={of.rest} />
        </DialogButton>
      )}
      {creditable > 0 && (
        <DialogButton
          title={t.credit}
          explain={explain}
          onSubmit={({ text, has }) =>
            api.post("/invoices/{id}/credit-notes", {
              path,
              body: {
                amount: minorUnits(text("amount"), currency),
                reason: text("reason"),
                isMistake: has("isMistake"),
              },
            })
          }
        >
          <p>{t.creditHelp}</p>
          <AmountField currency={currency} initial={creditable} most={creditable} />
          <TextArea name="reason" label={t.reason} help={t.printed} rows={2} />
          <Check name="isMistake" label={t.isMistake} initial />
          <ClosedNotice on={of.issuedAt && localDay(of.issuedAt, zone)} />
        </DialogButton>
      )}
      {of.kind === "credit_note" && of.status === "issued" && !of.corrects && (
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
      {accountId && isOwed(of) && (
        <WriteOff
          accountId={accountId}
          invoiceId={id}
          open={of.rest}
          currency={currency}
          zone={zone}
        />
      )}
      {accountId && (
        <a class="btn btn-secondary" href={`/app/money/payers/${accountId}`}>
          {t.toAccount}
        </a>
      )}
      {of.runId && (
        <a class="btn btn-secondary" href={`/app/money/runs/${of.runId}`}>
          {t.toRun}
        </a>
      )}
      {of.unitId && (
        <a class="btn btn-secondary" href={`/app/people/${of.buildingId}/${of.unitId}`}>
          {t.toFlat}
        </a>
      )}
    </div>
  );
}

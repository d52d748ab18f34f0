/**
 * The buttons that undo a whole charge run: draft it again, discard its drafts, or cancel its invoices with credit
 * notes.
 */

import type { VNode } from "preact";
import { api, type ChargeRun } from "../../api/api.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { t as invoiceTexts } from "../../invoices/words.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { explain, t } from "./words.ts";

export function UndoRun({
  run,
  isOutdated,
  issuedOn,
}: {
  run: ChargeRun;
  isOutdated: boolean;
  issuedOn: string | undefined;
}): VNode {
  const { id, status, drafts, issued, credited, imported } = run;
  const path = { id };
  return (
    <>
      {!imported && (status === "draft" || status === "cancelled") && (
        <DialogButton
          title={t.redraft}
          openerKind={isOutdated ? "primary" : "secondary"}
          explain={explain}
          onSubmit={() => api.post("/charge-runs/{id}/redraft", { path })}
        >
          <p>{t.redraftHelp}</p>
        </DialogButton>
      )}
      {drafts > 0 && (
        <DialogButton
          title={t.discardAll}
          kind="danger"
          explain={explain}
          onSubmit={() => api.post("/charge-runs/{id}/discard", { path })}
        >
          <p>{t.discardHelp}</p>
        </DialogButton>
      )}
      {issued > credited && (
        <DialogButton
          title={t.creditAll}
          kind="danger"
          onSubmit={({ text }) =>
            api.post("/charge-runs/{id}/credit", {
              path,
              body: { reason: text("reason") },
            })
          }
        >
          <p>{t.creditHelp}</p>
          <ClosedPeriodNotice date={issuedOn} />
          <TextArea name="reason" label={invoiceTexts.reason} rows={2} />
        </DialogButton>
      )}
    </>
  );
}

/** A resident's request to add somebody who lives with them, as the resident and the manager see it. */
import type { VNode } from "preact";
import { api, type Residency } from "../api/api.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { Field } from "../ui/fields.tsx";
import { Card } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { t } from "./words.ts";

export function PartnerRequest({
  residency: { id, status, partnerRequest },
  isManager,
}: {
  residency: Residency;
  isManager: boolean;
}): VNode | null {
  const path = { id };
  if (!partnerRequest)
    return !isManager && (status === "verified" || status === "upcoming") ? (
      <DialogButton
        title={t.askForPartner}
        submit={common.send}
        draft={`partner/${id}`}
        explain={explain}
        onSubmit={({ text }) =>
          api.post("/residencies/{id}/partner-request", {
            path,
            body: { name: text("name"), email: text("email") },
          })
        }
      >
        <p>{t.askForPartnerHelp}</p>
        <Field name="name" label={t.name} maxLength={80} />
        <Field name="email" label={t.email} type="email" />
      </DialogButton>
    ) : null;
  async function confirm(email: string): Promise<void> {
    await api.post("/residencies/{id}/partner-request/confirm", {
      path,
      body: { email },
    });
    showToast(t.sent({ count: 1 }));
  }
  return (
    <Card>
      <p role="status">
        {(isManager ? t.partnerToDecide : t.partnerWaits)(partnerRequest)}
      </p>
      <div class="d-flex flex-wrap gap-2">
        {isManager && (
          <ActionButton
            kind="primary"
            explain={explain}
            onClick={() => confirm(partnerRequest.email)}
          >
            {t.confirm}
          </ActionButton>
        )}
        <ActionButton
          onClick={() => api.delete("/residencies/{id}/partner-request", { path })}
        >
          {isManager ? t.reject : t.withdraw}
        </ActionButton>
      </div>
    </Card>
  );
}

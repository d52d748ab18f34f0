/** A resident's request to add somebody who lives with them, as the resident and the manager see it. */
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { api, type Residency } from "../api/api.ts";
import { ActionButton } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { endDraft } from "../ui/drafts.ts";
import { Field } from "../ui/fields.tsx";
import { Card, Row, Rows } from "../ui/page.tsx";
import { showToast } from "../ui/toast.tsx";
import { common } from "../ui/words.ts";
import { explain } from "./explain.ts";
import { StatusBadge } from "./parts.tsx";
import { t } from "./words.ts";

export function PartnerRequest({
  residency: { id, status, partnerRequest },
  isManager,
}: {
  residency: Residency;
  isManager: boolean;
}): VNode | null {
  const path = { id };
  const draft = `partner/${id}`;
  // The request replaces its dialog, also if the response was lost.
  useEffect(() => void (partnerRequest && endDraft(draft)), [partnerRequest, draft]);
  if (!partnerRequest)
    return !isManager && (status === "verified" || status === "upcoming") ? (
      <DialogButton
        title={t.askForPartner}
        submit={common.send}
        draft={draft}
        explain={{ ...explain, CONTACT_EXISTS: t.partnerListed }}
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
  const partner = partnerRequest;
  async function confirm(): Promise<void> {
    await api.post("/residencies/{id}/partner-request/confirm", {
      path,
      body: { email: partner.email },
    });
    showToast(t.partnerInvited(partner));
  }
  async function drop(): Promise<void> {
    await api.delete("/residencies/{id}/partner-request", { path });
    if (isManager) showToast(t.partnerRejected(partner));
  }
  return (
    <Card>
      <p role="status">
        {(isManager ? t.partnerToDecide : t.partnerWaits)(partnerRequest)}
      </p>
      <div class="d-flex flex-wrap gap-2">
        {isManager && (
          <ActionButton kind="primary" explain={explain} onClick={confirm}>
            {t.confirm}
          </ActionButton>
        )}
        <ActionButton onClick={drop}>{isManager ? t.reject : t.withdraw}</ActionButton>
      </div>
    </Card>
  );
}

/** Lists the requests for a partner that wait in a building, or in one of its flats. */
export const PartnerRequestRows = ({ requests }: { requests: Residency[] }): VNode => (
  <Rows>
    {requests.map(({ id, claimant, unitName, partnerRequest }) => (
      <Row
        key={id}
        title={partnerRequest?.name}
        href={`/app/residencies/${id}`}
        aside={<StatusBadge status="pending" />}
      >
        {unitName} · {t.askedBy({ name: claimant?.displayName ?? t.nameless })}
      </Row>
    ))}
  </Rows>
);

/**
 * Shows in which buildings a provider may work, and lets managers admit, dismiss, verify, reject or suspend the
 * provider.
 */
import type { VNode } from "preact";
import { api, type Provider } from "../../api/api.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { Badge, Row, Rows, type Tone } from "../../ui/page.tsx";
import { explain } from "../error-texts.ts";
import { joinWithDots } from "../parts.tsx";
import { terms } from "../words.ts";
import { useBuildingNames } from "./buildings.tsx";
import { statuses, t } from "./words.ts";

type AdmissionStatus = keyof typeof statuses;

const TONES: Partial<Record<AdmissionStatus, Tone>> = {
  pending_review: "warning",
  applied: "warning",
  verified: "success",
  admitted: "success",
  rejected: "danger",
  suspended: "danger",
};

export const ProviderStatus = ({ status }: { status: AdmissionStatus }): VNode => (
  <Badge tone={TONES[status]}>{statuses[status]}</Badge>
);

export function getAdmissionStatus(
  { status, objections, admittedIds }: Provider,
  buildingId: string,
): AdmissionStatus {
  const objection = objections.find((entry) => entry.buildingId === buildingId);
  if (objection) return objection.status;
  if (status !== "verified") return status;
  return admittedIds.includes(buildingId) ? "admitted" : "applied";
}

export function Admissions({
  provider,
  isOwn,
}: {
  provider: Provider;
  isOwn: boolean;
}): VNode {
  const { me } = usePerson();
  const ids = provider.buildingIds.filter((id) => isOwn || manages(me, id));
  const buildings = useBuildingNames(ids);
  // A manager who has rejected the provider sees the status "rejected", even if another building has verified them. So
  // a rejected provider who is admitted to some building counts as verified.
  const isVerified =
    provider.status === "verified" ||
    (provider.status === "rejected" && provider.admittedIds.length > 0);
  return (
    <section>
      <h2 class="h5">{t.buildings}</h2>
      <Rows>
        {buildings.map(({ id, name, address }) => (
          <Row
            key={id}
            title={name}
            aside={
              <>
                <ProviderStatus status={getAdmissionStatus(provider, id)} />
                {!isOwn && isVerified && (
                  <AdmissionButton provider={provider} buildingId={id} />
                )}
              </>
            }
          >
            {joinWithDots(
              address,
              provider.objections.find(({ buildingId }) => buildingId === id)?.reason,
            )}
          </Row>
        ))}
      </Rows>
    </section>
  );
}

function AdmissionButton({
  provider,
  buildingId,
}: {
  provider: Provider;
  buildingId: string;
}): VNode {
  const input = { path: { id: provider.id }, body: { buildingId } };
  return getAdmissionStatus(provider, buildingId) === "admitted" ? (
    <DialogButton
      worksWhenRetired
      title={t.dismiss}
      class="btn-sm"
      kind="danger"
      explain={explain}
      onSubmit={() => api.post("/providers/{id}/dismiss", input)}
    >
      <p>{t.noNewWork}</p>
    </DialogButton>
  ) : (
    <ActionButton
      kind="primary"
      class="btn-sm"
      explain={explain}
      onClick={() => api.post("/providers/{id}/admit", input)}
    >
      {t.admit}
    </ActionButton>
  );
}

/** The buttons that verify, reject or suspend a provider. These decisions apply to all of the manager's buildings. */
export function VerificationActions({
  provider: { id, status, version, admittedIds },
}: {
  provider: Provider;
}): VNode {
  const { me } = usePerson();
  const renderObjectionButton = (action: "reject" | "suspend"): VNode => (
    <DialogButton
      worksWhenRetired
      title={t[action]}
      kind="danger"
      draft={`provider/${id}/${action}`}
      explain={explain}
      onSubmit={({ text }) =>
        api.post(`/providers/{id}/${action}`, {
          path: { id },
          body: { reason: text("reason") },
        })
      }
    >
      {action === "suspend" && <p>{t.noNewWork}</p>}
      <TextArea
        name="reason"
        label={terms.reason}
        help={t.reasonHelp}
        rows={2}
        maxLength={500}
      />
    </DialogButton>
  );
  return (
    <div class="market-steps d-flex flex-wrap gap-2">
      {(status === "pending_review" || status === "suspended") && (
        <ActionButton
          worksWhenRetired
          kind="primary"
          explain={explain}
          onClick={() => api.post("/providers/{id}/verify", { path: { id }, version })}
        >
          {status === "suspended" ? t.lift : t.verify}
        </ActionButton>
      )}
      {status === "pending_review" && renderObjectionButton("reject")}
      {status === "verified" &&
        admittedIds.some((buildingId) => manages(me, buildingId)) &&
        renderObjectionButton("suspend")}
    </div>
  );
}

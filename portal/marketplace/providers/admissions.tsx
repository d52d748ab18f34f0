/** Where a provider may work, and the managers' decisions about that. */
import type { VNode } from "preact";
import { api, type Provider } from "../../api/api.ts";
import { manages, usePerson } from "../../shell/person.ts";
import { ActionButton } from "../../ui/button.tsx";
import { DialogButton } from "../../ui/dialog.tsx";
import { TextArea } from "../../ui/fields.tsx";
import { Badge, Row, Rows, type Tone } from "../../ui/page.tsx";
import { dotted } from "../parts.tsx";
import { explain } from "../refusals.ts";
import { terms } from "../words.ts";
import { useBuildingNames } from "./buildings.tsx";
import { statuses, t } from "./words.ts";

type Standing = keyof typeof statuses;

const TONES: Partial<Record<Standing, Tone>> = {
  pending_review: "warning",
  applied: "warning",
  verified: "success",
  admitted: "success",
  rejected: "danger",
  suspended: "danger",
};

export const ProviderStatus = ({ of }: { of: Standing }): VNode => (
  <Badge tone={TONES[of]}>{statuses[of]}</Badge>
);

export function standingIn(
  { status, objections, admittedIds }: Provider,
  buildingId: string,
): Standing {
  const objection = objections.find((one) => one.buildingId === buildingId);
  if (objection) return objection.status;
  if (status !== "verified") return status;
  return admittedIds.includes(buildingId) ? "admitted" : "applied";
}

export function Admissions({ of, isOwn }: { of: Provider; isOwn: boolean }): VNode {
  const { me } = usePerson();
  const ids = of.buildingIds.filter((id) => isOwn || manages(me, id));
  const places = useBuildingNames(ids);
  // Managers see their own rejection as the status, even if another building has verified the provider.
  const isVerified =
    of.status === "verified" || (of.status === "rejected" && of.admittedIds.length > 0);
  return (
    <section>
      <h2 class="h5">{t.buildings}</h2>
      <Rows>
        {places.map(({ id, name, address }) => (
          <Row
            key={id}
            title={name}
            aside={
              <>
                <ProviderStatus of={standingIn(of, id)} />
                {!isOwn && isVerified && <Admit of={of} buildingId={id} />}
              </>
            }
          >
            {dotted(
              address,
              of.objections.find(({ buildingId }) => buildingId === id)?.reason,
            )}
          </Row>
        ))}
      </Rows>
    </section>
  );
}

function Admit({ of, buildingId }: { of: Provider; buildingId: string }): VNode {
  const input = { path: { id: of.id }, body: { buildingId } };
  return standingIn(of, buildingId) === "admitted" ? (
    <DialogButton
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

/** These hold in all of the manager's buildings. */
export function Decisions({
  of: { id, status, version, admittedIds },
}: {
  of: Provider;
}): VNode {
  const { me } = usePerson();
  const object = (how: "reject" | "suspend"): VNode => (
    <DialogButton
      title={t[how]}
      kind="danger"
      draft={`provider/${id}/${how}`}
      explain={explain}
      onSubmit={({ text }) =>
        api.post(`/providers/{id}/${how}`, {
          path: { id },
          body: { reason: text("reason") },
        })
      }
    >
      {how === "suspend" && <p>{t.noNewWork}</p>}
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
          kind="primary"
          explain={explain}
          onClick={() => api.post("/providers/{id}/verify", { path: { id }, version })}
        >
          {status === "suspended" ? t.lift : t.verify}
        </ActionButton>
      )}
      {status === "pending_review" && object("reject")}
      {status === "verified" &&
        admittedIds.some((one) => manages(me, one)) &&
        object("suspend")}
    </div>
  );
}

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { useBuildingById } from "../marketplace/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { common } from "../ui/words.ts";
import { IncidentFields, readIncident } from "./fields.tsx";
import { explain, t } from "./words.ts";

const NEW_INCIDENT = "new";

interface Props {
  buildingId: string;
  /**
   * The tickets to link to the incident. If they are given, the user may also choose an open incident instead of
   * creating a new one.
   */
  ticketIds?: string[];
}

export function DeclareIncident(props: Props): VNode {
  const { buildingId, ticketIds } = props;
  const { route } = useLocation();
  const zone = useBuildingById(buildingId)?.timeZone;
  async function declare(values: FormValues): Promise<void> {
    const incidentId = values.optional("incident") ?? NEW_INCIDENT;
    const { id } =
      incidentId === NEW_INCIDENT
        ? await api.post("/buildings/{id}/incidents", {
            path: { id: buildingId },
            body: { ...readIncident(values, zone), ticketIds },
          })
        : await api.post("/incidents/{id}/tickets", {
            path: { id: incidentId },
            body: { ticketIds },
          });
    route(`/app/incidents/${id}`);
  }
  return (
    <DialogButton
      title={ticketIds ? t.link : t.declare}
      submit={ticketIds ? common.save : t.declare}
      openerKind={ticketIds ? "secondary" : "primary"}
      explain={explain}
      onSubmit={declare}
    >
      <DeclareFields {...props} zone={zone} />
    </DialogButton>
  );
}

function DeclareFields({
  buildingId: id,
  ticketIds,
  zone,
}: Props & { zone: string | undefined }): VNode {
  const [incidentId, setIncidentId] = useState(NEW_INCIDENT);
  const openIncidents =
    useAllPages("/buildings/{id}/incidents", { path: { id }, query: { status: "open" } })
      .data ?? [];
  return (
    <>
      {ticketIds && openIncidents.length > 0 && (
        <Select
          name="incident"
          label={t.incident}
          onChange={setIncidentId}
          choices={[
            [NEW_INCIDENT, t.newOne],
            ...openIncidents.map((incident) => [incident.id, incident.title] as const),
          ]}
        />
      )}
      {incidentId === NEW_INCIDENT && <IncidentFields buildingId={id} zone={zone} />}
    </>
  );
}

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { useBuildingById } from "../marketplace/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { CheckField, Select } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { InputError } from "../ui/problem.tsx";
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
    const [incidentId = NEW_INCIDENT, unitIds] = [
      values.optional("incident"),
      values.getAll("unitIds"),
    ];
    if (values.has("some") && unitIds.length === 0) throw new InputError(t.chooseFlats);
    const { id } =
      incidentId === NEW_INCIDENT
        ? await api.post("/buildings/{id}/incidents", {
            path: { id: buildingId },
            body: { ...readIncident(values, zone), unitIds, ticketIds },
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
      {incidentId === NEW_INCIDENT && (
        <>
          <IncidentFields zone={zone} />
          <AffectedFlatsField id={id} />
        </>
      )}
    </>
  );
}

function AffectedFlatsField({ id }: { id: string }): VNode {
  const [enabled, setEnabled] = useState(false);
  const units = useAllPages("/buildings/{id}/units", { path: { id } }, { enabled });
  return (
    <div class="mb-3">
      <CheckField name="some" label={t.onlySome} onChange={setEnabled} />
      {enabled && (
        <WhenLoaded query={units}>
          {(flats) => (
            <fieldset class="d-flex flex-wrap column-gap-4 ps-4" aria-label={t.affected}>
              {flats
                .toSorted((a, b) =>
                  a.name.localeCompare(b.name, undefined, { numeric: true }),
                )
                .map((unit) => (
                  <CheckField
                    key={unit.id}
                    name="unitIds"
                    value={unit.id}
                    label={unit.name}
                  />
                ))}
            </fieldset>
          )}
        </WhenLoaded>
      )}
    </div>
  );
}

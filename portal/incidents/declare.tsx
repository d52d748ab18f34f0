import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { usePlace } from "../marketplace/hooks.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { Check, Select } from "../ui/fields.tsx";
import type { Values } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { InputError } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { IncidentFields, readIncident } from "./fields.tsx";
import { explain, t } from "./words.ts";

const NEW = "new";

interface Props {
  buildingId: string;
  /** They may also join an incident that is open already. */
  ticketIds?: string[];
}

export function DeclareIncident(props: Props): VNode {
  const { buildingId, ticketIds } = props;
  const { route } = useLocation();
  const zone = usePlace(buildingId)?.timeZone;
  async function declare(values: Values): Promise<void> {
    const [chosen = NEW, unitIds] = [values.optional("incident"), values.all("unitIds")];
    if (values.has("some") && unitIds.length === 0) throw new InputError(t.chooseFlats);
    const { id } =
      chosen === NEW
        ? await api.post("/buildings/{id}/incidents", {
            path: { id: buildingId },
            body: { ...readIncident(values, zone), unitIds, ticketIds },
          })
        : await api.post("/incidents/{id}/tickets", {
            path: { id: chosen },
            body: { ticketIds },
          });
    route(`/app/incidents/${id}`);
  }
  return (
    <DialogButton
      title={ticketIds ? t.link : t.declare}
      submit={ticketIds ? common.save : t.declare}
      opener={ticketIds ? "secondary" : "primary"}
      explain={explain}
      onSubmit={declare}
    >
      <Fields {...props} zone={zone} />
    </DialogButton>
  );
}

function Fields({
  buildingId: id,
  ticketIds,
  zone,
}: Props & { zone: string | undefined }): VNode {
  const [chosen, setChosen] = useState(NEW);
  const open =
    useAll("/buildings/{id}/incidents", { path: { id }, query: { status: "open" } })
      .data ?? [];
  return (
    <>
      {ticketIds && open.length > 0 && (
        <Select
          name="incident"
          label={t.incident}
          onChange={setChosen}
          choices={[[NEW, t.newOne], ...open.map((one) => [one.id, one.title] as const)]}
        />
      )}
      {chosen === NEW && (
        <>
          <IncidentFields zone={zone} />
          <Flats id={id} />
        </>
      )}
    </>
  );
}

function Flats({ id }: { id: string }): VNode {
  const [enabled, setEnabled] = useState(false);
  const units = useAll("/buildings/{id}/units", { path: { id } }, { enabled });
  return (
    <div class="mb-3">
      <Check name="some" label={t.onlySome} onChange={setEnabled} />
      {enabled && (
        <Loaded from={units}>
          {(all) => (
            <fieldset class="d-flex flex-wrap column-gap-4 ps-4" aria-label={t.affected}>
              {all
                .toSorted((a, b) =>
                  a.name.localeCompare(b.name, undefined, { numeric: true }),
                )
                .map((unit) => (
                  <Check key={unit.id} name="unitIds" value={unit.id} label={unit.name} />
                ))}
            </fieldset>
          )}
        </Loaded>
      )}
    </div>
  );
}

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { Incident } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { toInstant, toWallClock } from "../marketplace/wall-clock.ts";
import { CheckField, Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { InputError } from "../ui/problem.tsx";
import { t } from "./words.ts";

export function readIncident(
  { text, has, getAll }: FormValues,
  zone: string | undefined,
): Pick<Incident, "title" | "text" | "expectedEndAt" | "unitIds"> {
  const unitIds = getAll("unitIds");
  if (has("some") && unitIds.length === 0) throw new InputError(t.chooseFlats);
  const [day, time] = text("end").split("T");
  return {
    title: text("title"),
    text: text("text"),
    unitIds,
    expectedEndAt: day && time ? toInstant(day, time, zone) : null,
  };
}

export const IncidentFields = ({
  buildingId,
  incident,
  zone,
}: {
  buildingId: string;
  incident?: Incident;
  zone: string | undefined;
}): VNode => (
  <>
    <Field name="title" label={t.title} initial={incident?.title} maxLength={140} />
    <TextArea
      name="text"
      label={t.text}
      help={incident ? t.newlyTold : t.allTold}
      initial={incident?.text}
      rows={3}
      maxLength={2_000}
    />
    <Field
      name="end"
      label={t.expectedEnd}
      type="datetime-local"
      max="9999-12-31T00:00"
      initial={incident?.expectedEndAt ? toWallClock(incident.expectedEndAt, zone) : ""}
      optional
    />
    <AffectedFlatsField id={buildingId} initial={incident?.unitIds ?? []} />
  </>
);

function AffectedFlatsField({
  id,
  initial,
}: {
  id: string;
  initial: readonly string[];
}): VNode {
  const [enabled, setEnabled] = useState(initial.length > 0);
  const units = useAllPages("/buildings/{id}/units", { path: { id } }, { enabled });
  return (
    <div class="mb-3">
      <CheckField
        name="some"
        label={t.onlySome}
        initial={initial.length > 0}
        onChange={setEnabled}
      />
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
                    initial={initial.includes(unit.id)}
                  />
                ))}
            </fieldset>
          )}
        </WhenLoaded>
      )}
    </div>
  );
}

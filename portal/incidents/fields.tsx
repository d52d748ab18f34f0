import type { VNode } from "preact";
import type { Incident } from "../api/api.ts";
import { toInstant, toWallClock } from "../marketplace/wall-clock.ts";
import { Field, TextArea } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

export function readIncident(
  { text }: FormValues,
  zone: string | undefined,
): Pick<Incident, "title" | "text" | "expectedEndAt"> {
  const [day, time] = text("end").split("T");
  return {
    title: text("title"),
    text: text("text"),
    expectedEndAt: day && time ? toInstant(day, time, zone) : null,
  };
}

export const IncidentFields = ({
  incident,
  zone,
}: {
  incident?: Incident;
  zone: string | undefined;
}): VNode => (
  <>
    <Field name="title" label={t.title} initial={incident?.title} maxLength={140} />
    <TextArea
      name="text"
      label={t.text}
      help={incident ? t.nobodyTold : t.allTold}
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
  </>
);

import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useList } from "../api/hooks.ts";
import { day, moment } from "../language/format.ts";
import { Listed } from "../ui/loaded.tsx";
import { categories, priorities, statuses } from "./terms.tsx";
import { t } from "./words.ts";

type Texts = Readonly<Record<string, string>>;

function nameOf(field: string): string {
  const {
    status,
    assignee,
    team,
    category,
    priority,
    title,
    resolution,
    rating,
    mergedInto,
    incident,
  } = t;
  const same = {
    status,
    assignee,
    team,
    category,
    priority,
    title,
    resolution,
    rating,
    mergedInto,
    incident,
  };
  const names: Texts = {
    ...same,
    unit: t.place,
    description: t.details,
    deferUntil: t.until,
  };
  return names[field] ?? field;
}

function textOf(field: string, value: string | null, zone: string | undefined): string {
  if (value === null) return "–";
  if (field === "deferUntil") return day(value, zone);
  const known: Record<string, Texts> = {
    status: statuses,
    priority: priorities,
    category: categories,
  };
  return known[field]?.[value] ?? value;
}

export function History({
  ticket,
  zone,
}: {
  ticket: Ticket;
  zone: string | undefined;
}): VNode {
  const history = useList("/tickets/{id}/history", { path: { id: ticket.id } });
  return (
    <details class="card card-body d-block mb-3">
      <summary class="fw-semibold">{t.history}</summary>
      <div class="small mt-3">
        <Listed from={history} empty={t.noHistory}>
          {(entries) =>
            entries.map(({ id, at, actorName, reason, changes }) => (
              <div key={id} class="mb-3">
                <div class="text-body-secondary">
                  {moment(at, zone)} · {actorName}
                </div>
                {changes.map(({ field, to }) => (
                  <div key={field} class="prose">
                    {nameOf(field)}: {textOf(field, to, zone)}
                  </div>
                ))}
                {reason && (
                  <div class="prose">
                    {t.reason}: {reason}
                  </div>
                )}
              </div>
            ))
          }
        </Listed>
      </div>
    </details>
  );
}

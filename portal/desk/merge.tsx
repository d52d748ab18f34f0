import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Ticket } from "../api/api.ts";
import { useBuildingById } from "../marketplace/hooks.ts";
import {
  formatVisit,
  hasComingVisit,
  isRunning,
  statuses,
  terms,
} from "../tickets/terms.tsx";
import { CheckField } from "../ui/fields.tsx";
import type { FormValues } from "../ui/form.tsx";
import { t } from "./words.ts";

export const formatTicketLabel = ({ number, title }: Ticket): string =>
  `${terms.numbered({ number })}: ${title}`;

export async function merge(tickets: Ticket[], { text, has }: FormValues): Promise<void> {
  const id = text("main");
  const duplicateIds = tickets.map((row) => row.id).filter((other) => other !== id);
  const resolveDuplicates = has("resolves") ? text("resolves") === "yes" : undefined;
  await api.post("/tickets/{id}/merge", {
    path: { id },
    body: { duplicateIds, resolveDuplicates },
  });
}

/** Asks which ticket stays on the desk. If that one is resolved, it also asks what becomes of the unresolved ones. */
export function MergeFields({ tickets }: { tickets: Ticket[] }): VNode {
  const zone = useBuildingById(tickets[0]?.buildingId ?? "")?.timeZone;
  const choices = tickets.toSorted((a, b) => a.number - b.number);
  const [mainId, setMainId] = useState((choices.find(isRunning) ?? choices[0])?.id);
  const main = choices.find(({ id }) => id === mainId);
  const unresolved = choices.filter((row) => isRunning(row) || row.status === "deferred");
  const visitTimes = new Set(
    tickets.filter(hasComingVisit).map(({ visitAt }) => visitAt),
  );
  function describe(row: Ticket): string {
    const visit =
      row.visitAt &&
      hasComingVisit(row) &&
      terms.visit({ when: formatVisit(row.visitAt, zone) });
    const facts = [statuses[row.status], row.danger?.name, row.unitName, visit];
    return `${formatTicketLabel(row)} (${facts.filter(Boolean).join(" · ")})`;
  }
  const choice = { type: "radio", name: "resolves", required: true } as const;
  return (
    <>
      <fieldset class="mb-3">
        <legend class="fs-6">{t.whichStays}</legend>
        {choices.map((row) => (
          <CheckField
            key={row.id}
            type="radio"
            name="main"
            value={row.id}
            label={describe(row)}
            initial={row.id === mainId}
            onChange={() => setMainId(row.id)}
          />
        ))}
        <p class="form-text">{t.mergeHelp}</p>
      </fieldset>
      {main?.status === "resolved" && unresolved.length > 0 && (
        <fieldset key={main.id} class="alert alert-warning">
          <legend class="fs-6">
            {t.mainIsResolved({ number: main.number, resolution: main.resolution ?? "" })}
          </legend>
          <CheckField {...choice} value="no" label={t.reopenMain} />
          {!unresolved.some(({ danger }) => danger) && (
            <CheckField
              {...choice}
              value="yes"
              label={t.resolveOthers({ count: unresolved.length })}
            />
          )}
        </fieldset>
      )}
      {visitTimes.size > 1 && <p class="alert alert-warning">{t.mergeDropsVisits}</p>}
    </>
  );
}

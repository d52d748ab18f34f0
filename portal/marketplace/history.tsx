/** Who has done what with a building's order. */
import type { VNode } from "preact";
import type { Job, Quote } from "../api/api.ts";
import { formatDateTime } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Card } from "../ui/page.tsx";
import { usePlace } from "./hooks.ts";
import { dotted } from "./parts.tsx";
import { terms } from "./words.ts";

const steps: Readonly<Record<string, string>> = texts("marketplace/history");

export function OrderHistory({ of }: { of: Quote | Job }): VNode | null {
  const timeZone = usePlace(of.buildingId)?.timeZone;
  if (!of.history?.length) return null;
  return (
    <Card title={terms.history}>
      <ol class="list-unstyled vstack gap-2 mb-0">
        {of.history.map(({ at, step, actorId, actorName }) => (
          <li key={`${at}/${step}`}>
            <div>{steps[step] ?? step}</div>
            <div class="small text-body-secondary">
              {dotted(
                actorId
                  ? actorName
                  : actorName === "System"
                    ? terms.automatic
                    : terms.gone,
                formatDateTime(at, timeZone),
              )}
            </div>
          </li>
        ))}
      </ol>
    </Card>
  );
}

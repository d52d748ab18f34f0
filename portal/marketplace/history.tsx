/** Shows the history of a building's quote or job: each step, who took it, and when. */
import type { VNode } from "preact";
import type { Job, Quote } from "../api/api.ts";
import { formatDateTime } from "../language/format.ts";
import { texts } from "../language/texts.ts";
import { Card } from "../ui/page.tsx";
import { useBuildingById } from "./hooks.ts";
import { joinWithDots } from "./parts.tsx";
import { terms } from "./words.ts";

const steps: Readonly<Record<string, string>> = texts("marketplace/history");

export function OrderHistory({ order }: { order: Quote | Job }): VNode | null {
  const timeZone = useBuildingById(order.buildingId)?.timeZone;
  if (!order.history?.length) return null;
  return (
    <Card title={terms.history}>
      <ol class="list-unstyled vstack gap-2 mb-0">
        {order.history.map(({ at, step, actorId, actorName }) => (
          <li key={`${at}/${step}`}>
            <div>{steps[step] ?? step}</div>
            <div class="small text-body-secondary">
              {joinWithDots(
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

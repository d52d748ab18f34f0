/** Warns before a reminder by hand, which does not wait for the bank as a planned one does. */
import type { VNode } from "preact";
import { useAll } from "../../api/hooks.ts";
import { texts } from "../../language/texts.ts";
import { inBuilding } from "../../shell/address.ts";
import { useBuildingNames } from "../../shell/scope.tsx";

const t = texts("money/reminders");

export function UndecidedCredits({
  of,
}: {
  of: readonly { buildingId: string }[];
}): VNode | null {
  const nameBuilding = useBuildingNames();
  const ids = [...new Set(of.map(({ buildingId }) => buildingId))];
  const { data = [] } = useAll("/transfers", {
    query: {
      status: "open",
      direction: "in",
      buildingIds: ids.length > 1 ? undefined : ids,
    },
  });
  const waiting = ids.filter((id) => data.some(({ buildingId }) => buildingId === id));
  if (waiting.length === 0) return null;
  return (
    <div class="alert alert-warning" role="alert">
      {t.undecided}
      {waiting.map((id) => (
        <a
          key={id}
          class="alert-link d-block mt-1"
          href={inBuilding(id, "/app/money/transfers")}
        >
          {nameBuilding(id)}
        </a>
      ))}
    </div>
  );
}

/**
 * Warns a manager who sends a reminder manually that incoming bank transfers are still unassigned, so the payer may
 * already have paid. Unlike scheduled reminders, manual ones don't wait for those transfers.
 */
import type { VNode } from "preact";
import { useAllPages } from "../../api/hooks.ts";
import { texts } from "../../language/texts.ts";
import { inBuilding } from "../../shell/address.ts";
import { useBuildingNames } from "../../shell/scope.tsx";

const t = texts("money/reminders");

export function OpenTransfersWarning({
  payers,
}: {
  payers: readonly { buildingId: string }[];
}): VNode | null {
  const nameBuilding = useBuildingNames();
  const ids = [...new Set(payers.map(({ buildingId }) => buildingId))];
  const { data = [] } = useAllPages("/transfers", {
    query: {
      status: "open",
      direction: "in",
      buildingIds: ids.length > 1 ? undefined : ids,
    },
  });
  const affectedBuildingIds = ids.filter((id) =>
    data.some(({ buildingId }) => buildingId === id),
  );
  if (affectedBuildingIds.length === 0) return null;
  return (
    <div class="alert alert-warning" role="alert">
      {t.undecided}
      {affectedBuildingIds.map((id) => (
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

import type { VNode } from "preact";
import { useAllPages } from "../api/hooks.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { TicketRows } from "./rows.tsx";
import { t } from "./words.ts";

/** Lists the tickets and visits that would have nobody if this person left the staff of these buildings. */
export function AssignedWork(props: {
  userId: string;
  buildingIds: readonly string[];
}): VNode {
  const assigned = useAllPages("/tickets", {
    query: {
      assigneeId: props.userId,
      status: ["open", "in_progress", "deferred"],
      sort: "due",
    },
  });
  return (
    <WhenLoaded query={assigned}>
      {(all) => {
        const tickets = all.filter(({ buildingId }) =>
          props.buildingIds.includes(buildingId),
        );
        return (
          tickets.length > 0 && (
            <>
              <p>{t.losesAssignee({ count: tickets.length })}</p>
              <TicketRows tickets={tickets} describe={({ unitName }) => unitName} />
            </>
          )
        );
      }}
    </WhenLoaded>
  );
}

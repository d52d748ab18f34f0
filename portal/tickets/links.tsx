/** Shows a ticket's place and reporter. They are links for users who may open the linked views. */
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useAllPages } from "../api/hooks.ts";
import { inBuilding, withQuery } from "../shell/address.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";

/**
 * Shows the ticket's place. For a manager, a flat links to the flat's page. For caretakers and for common areas, the
 * link leads to the place's tickets. Other users see plain text.
 */
export function PlaceLink({
  ticket: { buildingId, unitId, unitName },
}: {
  ticket: Ticket;
}): VNode {
  const { me } = usePerson();
  const enabled = manages(me, buildingId);
  const areas = useAllPages(
    "/buildings/{id}/common-areas",
    { path: { id: buildingId } },
    { enabled },
  ).data;
  if (!worksIn(me, buildingId)) return <>{unitName}</>;
  const href =
    enabled && areas?.every(({ id }) => id !== unitId)
      ? `/app/people/${buildingId}/${unitId}`
      : `/app/desk?status=all&unit=${unitId}`;
  return <a href={inBuilding(buildingId, href)}>{unitName}</a>;
}

export function ReporterLink({ ticket }: { ticket: Ticket }): VNode {
  const { buildingId, caller, reporterId, reporterName, reporterLeft } = ticket;
  const { me } = usePerson();
  const enabled = manages(me, buildingId);
  const staff = useAllPages(
    "/members",
    { query: { buildingId, staff: true } },
    { enabled },
  ).data;
  if (!enabled || caller || !reporterId || reporterLeft)
    return <>{caller?.name ?? reporterName}</>;
  const href =
    reporterId === me.id || staff?.some(({ userId }) => userId === reporterId)
      ? "/app/people/staff"
      : withQuery("/app/people", { q: reporterName });
  return <a href={inBuilding(buildingId, href)}>{reporterName}</a>;
}

/** The names in a ticket, as links for those who may follow them. */
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { useAll } from "../api/hooks.ts";
import { inBuilding, withQuery } from "../shell/address.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";

/** Only a flat has a page, and only for managers. Otherwise it leads to the place's tickets. */
export function PlaceLink({
  of: { buildingId, unitId, unitName },
}: {
  of: Ticket;
}): VNode {
  const { me } = usePerson();
  const enabled = manages(me, buildingId);
  const areas = useAll(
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

export function ReporterLink({ of }: { of: Ticket }): VNode {
  const { buildingId, caller, reporterId, reporterName, reporterLeft } = of;
  const { me } = usePerson();
  const enabled = manages(me, buildingId);
  const staff = useAll(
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

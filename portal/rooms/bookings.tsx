import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { useList } from "../api/hooks.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { Listed } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows, Tabs } from "../ui/page.tsx";
import { BookingRows, RoomTabs, span } from "./parts.tsx";
import { t, waits } from "./words.ts";

export default function Bookings(): VNode {
  const { id: buildingId, timeZone } = useBuilding();
  const { query } = useLocation();
  // To the hour, so that the question stays the same while the view is open.
  const now = `${new Date().toISOString().slice(0, 13)}:00:00Z`;
  const filter =
    query.status === "pending_approval"
      ? ({ status: "pending_approval" } as const)
      : { [query.when === "past" ? "to" : "from"]: now };
  const bookings = useList("/bookings", { query: { buildingId, ...filter } });
  const waiting = useList("/waiting").data?.filter(
    ({ status }) => status === "waiting" || status === "offered",
  );
  const toApprove = usePerson().isManager
    ? [["/app/bookings?status=pending_approval", t.toApprove] as const]
    : [];
  return (
    <Page title={t.rooms}>
      <RoomTabs />
      <div class="small">
        <Tabs
          label={t.bookings}
          of={[
            ["/app/bookings", t.coming],
            ...toApprove,
            ["/app/bookings?when=past", t.past],
          ]}
        />
      </div>
      <Listed from={bookings} empty={t.noBookings}>
        {(all) => <BookingRows of={all} />}
      </Listed>
      <Rows>
        {waiting?.map((one) => (
          <Row
            key={one.id}
            href={`/app/waiting/${one.id}`}
            title={one.resourceName}
            aside={<Badge tone="info">{waits[one.status]}</Badge>}
          >
            {span(one, timeZone)}
          </Row>
        ))}
      </Rows>
    </Page>
  );
}

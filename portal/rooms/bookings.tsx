import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { useAllPages, useList } from "../api/hooks.ts";
import { formatPeriod } from "../language/format-period.ts";
import { locale } from "../language/language.ts";
import { parsePeriod, toInstants } from "../language/period.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows, Tabs } from "../ui/page.tsx";
import { BookingRows, RoomTabs, span, USING } from "./parts.tsx";
import { t, waits } from "./words.ts";

export default function Bookings(): VNode {
  const { id: buildingId, timeZone } = useBuilding();
  const { url, query } = useLocation();
  // The question stays the same while a tab is open.
  const now = useMemo(() => new Date().toISOString(), [url]);
  // The overview leads to the bookings that it has counted.
  const period = parsePeriod(query.period);
  const filter = period
    ? { resourceId: query.room, ...toInstants(period, timeZone), statuses: USING }
    : query.status === "pending_approval"
      ? ({ status: "pending_approval", upcoming: true } as const)
      : query.when === "past"
        ? { to: now }
        : { upcoming: true };
  const bookings = useList("/bookings", { query: { buildingId, ...filter } });
  const waiting = useAllPages("/waiting")
    .data?.filter(({ status }) => status === "waiting" || status === "offered")
    .sort((a, b) => a.from.localeCompare(b.from));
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
            ...(period ? [[url, formatPeriod(period, locale())] as const] : []),
          ]}
        />
      </div>
      <PagedList from={bookings} empty={t.noBookings}>
        {(all) => <BookingRows of={all} />}
      </PagedList>
      <Rows>
        {!period &&
          waiting?.map((one) => (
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

import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { useAllPages, useList } from "../api/hooks.ts";
import { formatPeriod } from "../language/format-period.ts";
import { dateLocale } from "../language/language.ts";
import { parsePeriod, toInstants } from "../language/period.ts";
import { useBuilding, usePerson } from "../shell/person.ts";
import { PagedList } from "../ui/loaded.tsx";
import { Badge, Page, Row, Rows, Tabs } from "../ui/page.tsx";
import { BookingRows, formatTimeRange, RoomTabs, USED_STATUSES } from "./parts.tsx";
import { t, waitingStatuses } from "./words.ts";

export default function Bookings(): VNode {
  const { id: buildingId, timeZone } = useBuilding();
  const { url, query } = useLocation();
  // The time is fixed until the URL changes, because a new value on each render would start a new query.
  const now = useMemo(() => new Date().toISOString(), [url]);
  // The overview page links here with a period in the URL, to list the bookings that it has counted.
  const period = parsePeriod(query.period);
  const filter = period
    ? { resourceId: query.room, ...toInstants(period, timeZone), statuses: USED_STATUSES }
    : query.status === "pending_approval"
      ? ({ status: "pending_approval", upcoming: true } as const)
      : query.when === "past"
        ? { to: now }
        : { upcoming: true };
  const bookings = useList("/bookings", { query: { buildingId, ...filter } });
  const isComingTab = !period && !query.status && !query.when;
  const waitingEntries = (useAllPages("/waiting").data ?? [])
    .filter((entry) => isComingTab && entry.buildingId === buildingId)
    .filter(({ status }) => status === "waiting" || status === "offered")
    .sort((a, b) => a.from.localeCompare(b.from));
  const approvalTabs = usePerson().isManager
    ? [["/app/bookings?status=pending_approval", t.toApprove] as const]
    : [];
  return (
    <Page title={t.rooms}>
      <RoomTabs />
      <div class="small">
        <Tabs
          label={t.bookings}
          tabs={[
            ["/app/bookings", t.coming],
            ...approvalTabs,
            ["/app/bookings?when=past", t.past],
            ...(period ? [[url, formatPeriod(period, dateLocale())] as const] : []),
          ]}
        />
      </div>
      {(waitingEntries.length === 0 || bookings.data?.length !== 0) && (
        <PagedList query={bookings} empty={t.noBookings}>
          {(items) => <BookingRows bookings={items} />}
        </PagedList>
      )}
      <Rows>
        {waitingEntries.map((entry) => (
          <Row
            key={entry.id}
            href={`/app/waiting/${entry.id}`}
            title={entry.resourceName}
            aside={<Badge tone="info">{waitingStatuses[entry.status]}</Badge>}
          >
            {formatTimeRange(entry, timeZone)}
          </Row>
        ))}
      </Rows>
    </Page>
  );
}

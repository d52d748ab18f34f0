import { ChevronLeft, ChevronRight } from "lucide-preact";
import type { VNode } from "preact";
import type { Booking, Resource } from "../api/api.ts";
import { formatDayParts, formatMoney, labelZone } from "../language/format.ts";
import { dateLocale } from "../language/language.ts";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { useIsPaid } from "../payments/use-is-paid.ts";
import { t as paymentTexts } from "../payments/words.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { Badge, Row, Rows, Tabs, type Tone } from "../ui/page.tsx";
import { occupancies, priceUnits, statuses, t } from "./words.ts";

/** The statuses of bookings that count as use of a room, whether past or planned. */
export const USED_STATUSES: Booking["status"][] = [
  "confirmed",
  "checked_in",
  "completed",
];
/** The statuses of all bookings that reserve a room, including those that wait for payment or approval. */
export const RESERVED_STATUSES: Booking["status"][] = [
  ...USED_STATUSES,
  "pending_payment",
  "pending_approval",
];

export const RoomTabs = (): VNode => (
  <Tabs
    label={t.rooms}
    tabs={[
      ["/app/rooms", t.book],
      ...(usePerson().isStaff ? [["/app/rooms/week", t.week] as const] : []),
      ["/app/bookings", t.bookings],
    ]}
  />
);

export const AddRoom = (): VNode | null =>
  usePerson().isManager ? (
    <a class="btn btn-primary" href="/app/rooms/new">
      {t.addRoom}
    </a>
  ) : null;

type PagerAction = [label: string, go: (() => void) | false];

/**
 * Renders the "previous" or "next" button. Without an action, the button only looks disabled, because a disabled button
 * would lose the keyboard focus.
 */
const renderPagerButton = (
  [label, onClick]: PagerAction,
  Icon: typeof ChevronLeft,
): VNode => (
  <button
    type="button"
    class={`btn btn-secondary px-2 ${onClick ? "" : "disabled"}`}
    aria-label={label}
    aria-disabled={!onClick}
    onClick={onClick || undefined}
  >
    <Icon aria-hidden="true" />
  </button>
);

export const Pager = (props: {
  title: string;
  earlier: PagerAction;
  later: PagerAction;
}): VNode => (
  <div class="d-flex align-items-center justify-content-between gap-2 mb-2">
    {renderPagerButton(props.earlier, ChevronLeft)}
    <h2 class="h6 mb-0 text-center" aria-live="polite">
      {props.title}
    </h2>
    {renderPagerButton(props.later, ChevronRight)}
  </div>
);

export const Legend = (): VNode => (
  <div class="legend d-flex flex-wrap justify-content-center column-gap-3 small mt-2">
    {(["free", "partly", "full"] as const).map((occupancy) => (
      <span key={occupancy} class="d-flex align-items-center gap-1">
        <span class={`day is-${occupancy}`} aria-hidden="true">
          <span>1</span>
        </span>{" "}
        {occupancies[occupancy]}
      </span>
    ))}
  </div>
);

/** Names the building's time zone if the user's own clock shows a different time. */
export const ZoneNote = ({ timeZone }: { timeZone: string | undefined }): VNode | null =>
  timeZone && toWallClock(Date.now(), timeZone) !== toWallClock(Date.now(), undefined) ? (
    <p class="small text-body-secondary mt-3 mb-0">{t.zone({ timeZone })}</p>
  ) : null;

export const describePrice = ({ price, currency, unit }: Resource): string =>
  !installed.billing
    ? t.bookedBy({ unit })
    : price === 0
      ? t.free
      : `${formatMoney(price, currency)} ${priceUnits[unit]}`;

export const formatFullDay = (date: string): string =>
  formatDayParts(date, { weekday: "long", day: "numeric", month: "long" });

export const formatTimeRange = (
  { from, to }: { from: string; to: string },
  timeZone: string | undefined,
): string =>
  labelZone(
    new Intl.DateTimeFormat(dateLocale(), {
      weekday: "short",
      day: "numeric",
      month: "short",
      hour: "numeric",
      minute: "2-digit",
      ...(timeZone && { timeZone }),
    }).formatRange(new Date(from), new Date(to)),
    from,
    timeZone,
  );

export const useTimeZone = (buildingId: string | undefined): string | undefined =>
  usePerson().buildings.find(({ id }) => id === buildingId)?.timeZone;

const TONES: Partial<Record<Booking["status"], Tone>> = {
  pending_payment: "warning",
  pending_approval: "warning",
  confirmed: "success",
  checked_in: "success",
};

export function BookingStatus({
  booking,
}: {
  booking: Pick<Booking, "id" | "status">;
}): VNode {
  return useIsPaid(booking.id, booking.status === "pending_payment") ? (
    <Badge tone="info">{paymentTexts.paidUnconfirmed}</Badge>
  ) : (
    <Badge tone={TONES[booking.status]}>{statuses[booking.status]}</Badge>
  );
}

export function BookingRows({ bookings }: { bookings: readonly Booking[] }): VNode {
  const { me } = usePerson();
  const timeZone = useTimeZone(bookings[0]?.buildingId);
  return (
    <Rows>
      {bookings.map((booking) => (
        <Row
          key={booking.id}
          href={`/app/bookings/${booking.id}`}
          title={booking.resourceName}
          aside={<BookingStatus booking={booking} />}
        >
          {[
            formatTimeRange(booking, timeZone),
            ...(booking.userId === me.id ? [] : [booking.userName, booking.unitName]),
          ]
            .filter(Boolean)
            .join(" · ")}
        </Row>
      ))}
    </Rows>
  );
}

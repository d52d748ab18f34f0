import { ChevronLeft, ChevronRight } from "lucide-preact";
import type { VNode } from "preact";
import type { Booking, Resource } from "../api/api.ts";
import { formatDayParts, formatMoney } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { wallClock } from "../marketplace/wall-clock.ts";
import { useIsPaid } from "../payments/use-is-paid.ts";
import { t as paymentTexts } from "../payments/words.ts";
import { usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { Badge, Row, Rows, Tabs, type Tone } from "../ui/page.tsx";
import { occupancies, per, statuses, t } from "./words.ts";

/** Statuses in which a room is or was used, and all in which it is kept for somebody. */
export const USING: Booking["status"][] = ["confirmed", "checked_in", "completed"];
export const HOLDING: Booking["status"][] = [
  ...USING,
  "pending_payment",
  "pending_approval",
];

export const RoomTabs = (): VNode => (
  <Tabs
    label={t.rooms}
    of={[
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

type Step = [label: string, go: (() => void) | false];

/** At an end, the button stays enabled for the browser, which would otherwise drop the focus. */
const drawStep = ([label, go]: Step, Icon: typeof ChevronLeft): VNode => (
  <button
    type="button"
    class={`btn btn-secondary px-2 ${go ? "" : "disabled"}`}
    aria-label={label}
    aria-disabled={!go}
    onClick={go || undefined}
  >
    <Icon aria-hidden="true" />
  </button>
);

export const Pager = (props: { title: string; earlier: Step; later: Step }): VNode => (
  <div class="d-flex align-items-center justify-content-between gap-2 mb-2">
    {drawStep(props.earlier, ChevronLeft)}
    <h2 class="h6 mb-0 text-center" aria-live="polite">
      {props.title}
    </h2>
    {drawStep(props.later, ChevronRight)}
  </div>
);

export const Legend = (): VNode => (
  <div class="legend d-flex flex-wrap justify-content-center column-gap-3 small mt-2">
    {(["free", "partly", "full"] as const).map((one) => (
      <span key={one} class="d-flex align-items-center gap-1">
        <span class={`day is-${one}`} aria-hidden="true">
          <span>1</span>
        </span>{" "}
        {occupancies[one]}
      </span>
    ))}
  </div>
);

/** For a reader whose own clock differs from the building's. */
export const ZoneNote = ({ timeZone }: { timeZone: string | undefined }): VNode | null =>
  timeZone && wallClock(Date.now(), timeZone) !== wallClock(Date.now(), undefined) ? (
    <p class="small text-body-secondary mt-3 mb-0">{t.zone({ timeZone })}</p>
  ) : null;

export const priceOf = ({ price, currency, unit }: Resource): string =>
  !installed.billing
    ? t.bookedBy({ unit })
    : price === 0
      ? t.free
      : `${formatMoney(price, currency)} ${per[unit]}`;

export const nameDayInFull = (date: string): string =>
  formatDayParts(date, { weekday: "long", day: "numeric", month: "long" });

export const span = (
  { from, to }: { from: string; to: string },
  timeZone: string | undefined,
): string =>
  new Intl.DateTimeFormat(locale(), {
    weekday: "short",
    day: "numeric",
    month: "short",
    hour: "numeric",
    minute: "2-digit",
    ...(timeZone && { timeZone }),
  }).formatRange(new Date(from), new Date(to));

export const useTimeZone = (buildingId: string | undefined): string | undefined =>
  usePerson().buildings.find(({ id }) => id === buildingId)?.timeZone;

const TONES: Partial<Record<Booking["status"], Tone>> = {
  pending_payment: "warning",
  pending_approval: "warning",
  confirmed: "success",
  checked_in: "success",
};

export function Status({ of }: { of: Pick<Booking, "id" | "status"> }): VNode {
  return useIsPaid(of.id, of.status === "pending_payment") ? (
    <Badge tone="info">{paymentTexts.paidUnconfirmed}</Badge>
  ) : (
    <Badge tone={TONES[of.status]}>{statuses[of.status]}</Badge>
  );
}

export function BookingRows({ of }: { of: readonly Booking[] }): VNode {
  const { me } = usePerson();
  const timeZone = useTimeZone(of[0]?.buildingId);
  return (
    <Rows>
      {of.map((one) => (
        <Row
          key={one.id}
          href={`/app/bookings/${one.id}`}
          title={one.resourceName}
          aside={<Status of={one} />}
        >
          {[
            span(one, timeZone),
            ...(one.userId === me.id ? [] : [one.userName, one.unitName]),
          ]
            .filter(Boolean)
            .join(" · ")}
        </Row>
      ))}
    </Rows>
  );
}

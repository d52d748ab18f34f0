/**
 * Shows a room's time slots on one day. The user selects the start first and then the end, which may be on a later day.
 */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Booking, Resource, Waiting } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { formatDayParts, formatTime } from "../language/format.ts";
import { dateLocale } from "../language/language.ts";
import { addDays, toInstants } from "../language/period.ts";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { usePerson } from "../shell/person.ts";
import { ControlledSelect } from "../ui/choice.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { type BookerState, ConfirmBooking, ConfirmMove } from "./confirm.tsx";
import { type Day, isTaken, listConsecutiveSlots, type Slot } from "./days.ts";
import { Offer } from "./offer.tsx";
import { RESERVED_STATUSES } from "./parts.tsx";
import { explain, t } from "./words.ts";

interface Props {
  room: Resource;
  date: string;
  /** The existing booking to move to the selected time. If it is absent, a new booking is made. */
  movedBooking?: Booking | undefined;
  onChoose?: () => void;
  /** Called after a successful booking. If it is absent, the new booking's page is opened. */
  onBooked?: () => void;
}

export function Slots(props: Props): VNode {
  const { id, unit, maxSlots, slotMinutes } = props.room;
  const maxDays =
    unit === "hour" ? Math.ceil((maxSlots * slotMinutes) / 1_440) : maxSlots;
  const availabilityQuery = useApi("/resources/{id}/availability", {
    path: { id },
    query: {
      from: props.date,
      to: addDays(props.date, maxDays),
      movedBookingId: props.movedBooking?.id,
    },
  });
  // The user for whom staff are booking is kept in this component, so that the choice survives a change of day.
  const bookerState = useState(usePerson().me.id);
  return (
    <WhenLoaded query={availabilityQuery}>
      {({ days }) => (
        <SlotPicker key={props.date} {...props} days={days} bookerState={bookerState} />
      )}
    </WhenLoaded>
  );
}

/**
 * Formats the time of a slot. When daylight saving time ends, one hour occurs twice, so the time zone's name is added
 * to tell the two apart.
 */
function formatSlotTime(timestamp: string, timeZone: string): string {
  const isRepeated = [-3_600_000, 3_600_000].some(
    (ms) =>
      toWallClock(Date.parse(timestamp) + ms, timeZone) ===
      toWallClock(timestamp, timeZone),
  );
  return isRepeated
    ? new Date(timestamp).toLocaleTimeString(dateLocale(), {
        hour: "numeric",
        minute: "2-digit",
        timeZoneName: "short",
        timeZone,
      })
    : formatTime(timestamp, timeZone);
}

function SlotPicker({
  days,
  bookerState,
  ...props
}: Props & { days: Day[]; bookerState: BookerState }): VNode {
  const { room, date, movedBooking } = props;
  const { id: resourceId, timeZone } = room;
  const { me } = usePerson();
  const day = toInstants({ from: date, to: date }, timeZone);
  const bookings =
    useAllPages("/bookings", {
      query: { resourceId, ...day, statuses: RESERVED_STATUSES },
    }).data ?? [];
  const waitingEntries =
    useAllPages("/waiting", {}, { enabled: !movedBooking }).data ?? [];
  const findOffer = (slot: Slot | undefined): Waiting | undefined =>
    waitingEntries.find(
      ({ status, from, to, ...entry }) =>
        slot &&
        !movedBooking &&
        status === "offered" &&
        entry.resourceId === resourceId &&
        from < slot.to &&
        to > slot.from,
    );
  const allSlots = days[0]?.slots ?? [];
  const visibleSlots = allSlots.filter(
    (slot) =>
      isTaken(slot) || findOffer(slot) || [null, "too_short"].includes(slot.reason),
  );
  const [length, setLength] = useState(room.minSlots);
  const isOwn = (slot: Slot): boolean =>
    bookings.some(
      ({ userId, from, to }) => userId === me.id && from < slot.to && to > slot.from,
    );
  // Selecting a taken slot joins the waiting list. That is not possible for the user's own booking or offer, or when
  // moving a booking.
  const isExcluded = (slot: Slot): boolean =>
    isTaken(slot) && Boolean(movedBooking || isOwn(slot) || findOffer(slot));
  // The slots are stored as they were when the user selected them. If somebody books them in the meantime, the server
  // rejects the request and says why.
  const [selectableSlots, setSelectableSlots] = useState(() => {
    const [firstSlot, secondSlot] = visibleSlots;
    return firstSlot && !secondSlot && !isTaken(firstSlot)
      ? listConsecutiveSlots(days, firstSlot.from, room, isExcluded)
      : [];
  });
  const selectedSlots = selectableSlots.slice(0, length);
  const offer = findOffer(selectedSlots[0]);
  const summary = useRef<HTMLDivElement>(null);

  function describeSlot(slot: Slot): [state: string, note: string | false] {
    if (findOffer(slot)) return ["free", t.keptForYou];
    if (isOwn(slot)) return [isTaken(slot) ? "own" : "free", t.yours];
    if (isTaken(slot)) return ["full", t.taken];
    return ["free", room.capacity > 1 && slot.free > 0 && t.places({ count: slot.free })];
  }
  function renderSlot(slot: Slot): VNode {
    const [state, note] = describeSlot(slot);
    const choice = findOffer(slot)
      ? [slot]
      : listConsecutiveSlots(days, slot.from, room, isExcluded);
    return (
      <button
        key={slot.from}
        type="button"
        class={`day is-${state}`}
        aria-pressed={selectedSlots.some(({ from }) => from === slot.from)}
        disabled={choice.length === 0}
        onClick={() => {
          setSelectableSlots(choice);
          setLength(room.minSlots);
          props.onChoose?.();
          requestAnimationFrame(() =>
            summary.current?.scrollIntoView({ block: "nearest" }),
          );
        }}
      >
        <span>
          {formatSlotTime(slot.from, timeZone)}
          {room.unit !== "hour" && ` – ${formatSlotTime(slot.to, timeZone)}`}
        </span>{" "}
        <small>{note}</small>
      </button>
    );
  }
  function toEndChoice({ to }: Slot, index: number): [string, string] {
    const endsOn = toWallClock(to, timeZone).slice(0, 10);
    const parts = [
      endsOn > date &&
        formatDayParts(endsOn, { weekday: "short", day: "numeric", month: "short" }),
      formatSlotTime(to, timeZone),
      selectableSlots.slice(0, index + 1).some(isTaken) && t.taken,
    ];
    return [String(index + 1), parts.filter(Boolean).join(" · ")];
  }
  const hints = Object.entries({
    too_soon: t.tooSoon,
    too_far_ahead: t.tooFar({ count: room.daysAhead }),
    quota: explain.QUOTA_REACHED,
    inactive: t.closedForNow,
  }).filter(([reason]) => allSlots.some((slot) => slot.reason === reason));
  const note =
    hints[0]?.[1] ?? (visibleSlots.length === 0 && (days[0]?.closed?.note ?? t.noTimes));
  return (
    <>
      {note && <p class="text-body-secondary">{note}</p>}
      <div class={`slots ${room.unit === "hour" ? "" : "d-flex flex-column"}`}>
        {visibleSlots.map(renderSlot)}
      </div>
      {selectedSlots.length > 0 && (
        <div ref={summary} class="d-grid gap-3 border-top mt-3 pt-3">
          {!offer && selectableSlots.length > room.minSlots && (
            <ControlledSelect
              label={t.to}
              isImmediate
              value={String(selectedSlots.length)}
              onChange={(value) => setLength(Number(value))}
              choices={selectableSlots.map(toEndChoice).slice(room.minSlots - 1)}
            />
          )}
          {offer ? (
            <Offer offer={offer} room={room} />
          ) : movedBooking ? (
            <ConfirmMove room={room} slots={selectedSlots} booking={movedBooking} />
          ) : (
            <ConfirmBooking
              {...props}
              bookings={bookings}
              slots={selectedSlots}
              bookerState={bookerState}
            />
          )}
        </div>
      )}
    </>
  );
}

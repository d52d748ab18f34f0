/**
 * Shows the selected time, with the button that books it or moves a booking to it. The button's `key` changes with the
 * selection, which clears the error of an earlier attempt.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Booking, type Resource } from "../api/api.ts";
import { queryClient } from "../api/hooks.ts";
import { formatMoney } from "../language/format.ts";
import { useMembers } from "../people/members.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { ControlledSelect } from "../ui/choice.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { BookSeries, listWeeklyDates, RepeatSelect } from "./book-series.tsx";
import { isTaken, type Slot } from "./days.ts";
import { getNewBookingPath } from "./next-step.ts";
import { formatTimeRange } from "./parts.tsx";
import { RefundTerms } from "./refund-terms.tsx";
import { explain, t } from "./words.ts";

/** The id of the user for whom the room is booked, and its setter. Staff can book for a resident. */
export type BookerState = [userId: string, choose: (userId: string) => void];

interface SlotSelection {
  room: Resource;
  slots: Slot[];
}

const toTimeRange = (slots: Slot[]): { from: string; to: string } => ({
  from: slots[0]?.from ?? "",
  to: slots.at(-1)?.to ?? "",
});

/** Returns whether a booking overlaps the time, or is too close to it. */
function isInTheWay(booking: Booking, { room, slots }: SlotSelection): boolean {
  const { from, to } = toTimeRange(slots);
  const gapMs = Math.max(
    Date.parse(booking.from) - Date.parse(to),
    Date.parse(from) - Date.parse(booking.to),
  );
  return gapMs < (room.bufferBeforeMinutes + room.bufferAfterMinutes) * 60_000;
}

interface Props extends SlotSelection {
  /** The room's bookings on that day, as far as the user may see them. */
  bookings: Booking[];
  bookerState: BookerState;
  onBooked?: () => void;
}

export function ConfirmBooking(props: Props): VNode {
  const { room, slots, bookings, bookerState, onBooked } = props;
  const { route } = useLocation();
  const { me } = usePerson();
  const { id, buildingId } = room;
  const [userId] = bookerState;
  const isOwn = userId === me.id;
  const times = toTimeRange(slots);
  const units =
    room.unit === "hour" ? (slots.length * room.slotMinutes) / 60 : slots.length;
  const needsWaitingList = slots.some(isTaken);
  // The API offers a series only for a room that costs nothing.
  const dates =
    room.price > 0 || needsWaitingList ? [] : listWeeklyDates(room, times.from);
  const [count, setCount] = useState(1);
  const seriesDates = dates.slice(0, count);
  const selectionKey = [times.from, times.to, userId, needsWaitingList, count].join();
  // After a lost response, the booking that is in the way is often the user's first attempt.
  const explanations = bookings.some(
    (booking) => booking.userId === userId && isInTheWay(booking, props),
  )
    ? { ...explain, SLOT_TAKEN: t.alreadyBooked({ isOwn }) }
    : explain;
  async function book(): Promise<void> {
    const booking = await api.post("/bookings", {
      body: { resourceId: id, ...times, userId },
    });
    if (onBooked) onBooked();
    else route(isOwn ? getNewBookingPath(booking) : `/app/bookings/${booking.id}`);
  }
  async function joinWaitingList(): Promise<void> {
    const entry = await api.post("/resources/{id}/waiting", {
      path: { id },
      body: times,
    });
    route(`/app/waiting/${entry.id}`);
  }
  return (
    <>
      {worksIn(me, buildingId) && <BookerSelect room={room} bookerState={bookerState} />}
      {dates.length > 1 && (
        <RepeatSelect dates={dates} count={count} onChange={setCount} />
      )}
      <div role="status">
        <div class="fw-semibold">{formatTimeRange(times, room.timeZone)}</div>
        {needsWaitingList
          ? t.taken
          : room.price > 0 && formatMoney(Math.round(room.price * units), room.currency)}
        {!needsWaitingList && room.price > 0 && (
          <RefundTerms {...room} from={times.from} />
        )}
        {!needsWaitingList && !isOwn && room.price > 0 && (
          <p class="alert alert-warning mt-2 mb-0">{t.mustPay}</p>
        )}
      </div>
      {seriesDates.length > 1 && (
        <BookSeries
          key={selectionKey}
          booking={{ resourceId: id, ...times, userId }}
          dates={seriesDates}
          onBooked={onBooked}
        />
      )}
      {/* The button is hidden if a taken time is selected for somebody else, because users can only put themselves on the waiting list. */}
      {seriesDates.length < 2 && (isOwn || !needsWaitingList) && (
        <ActionButton
          key={selectionKey}
          kind="primary"
          explain={explanations}
          onClick={needsWaitingList ? joinWaitingList : book}
        >
          {needsWaitingList ? t.wait : t.book}
        </ActionButton>
      )}
    </>
  );
}

function BookerSelect({
  room,
  bookerState,
}: {
  room: Resource;
  bookerState: BookerState;
}): VNode {
  const { me } = usePerson();
  const [bookerId, setUserId] = bookerState;
  const members = useMembers(room.buildingId);
  const residents = (members.data ?? [])
    .filter(({ userId, roles }) => userId !== me.id && roles.includes("resident"))
    .map(({ userId, label }) => [userId, label] as const);
  const choices = [[me.id, t.myself] as const, ...residents];
  return (
    <WhenLoaded query={members}>
      {() => (
        <ControlledSelect
          label={t.who}
          isImmediate
          value={bookerId}
          onChange={setUserId}
          choices={choices}
        />
      )}
    </WhenLoaded>
  );
}

export function ConfirmMove(props: SlotSelection & { booking: Booking }): VNode {
  const { room, slots, booking } = props;
  const { route } = useLocation();
  const isStaff = worksIn(usePerson().me, room.buildingId);
  const times = toTimeRange(slots);
  async function move(): Promise<void> {
    const path = { id: booking.id };
    const movedBooking = await api.post("/bookings/{id}/move", { path, body: times });
    // The booking's page would otherwise show the old time until it has loaded again.
    queryClient.setQueryData(["/bookings/{id}", { path }], movedBooking);
    route(`/app/bookings/${booking.id}`, true);
  }
  if (times.from === booking.from && times.to === booking.to)
    return <div role="status">{t.sameTime}</div>;
  return (
    <>
      <div role="status">
        <div class="fw-semibold">{formatTimeRange(times, room.timeZone)}</div>
        {room.needsApproval && !isStaff && t.approvedAgain}
      </div>
      <ActionButton
        key={times.from + times.to}
        kind="primary"
        explain={explain}
        onClick={move}
      >
        {t.move}
      </ActionButton>
    </>
  );
}

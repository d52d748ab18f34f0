/**
 * A room's calendar: a month grid, and next to it the time slots of the selected day. The selected day is kept in the
 * URL.
 */
import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Booking, Resource } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { formatDayParts } from "../language/format.ts";
import { addDays, firstOfMonth, getToday, parseDay } from "../language/period.ts";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { formatPeriodName } from "../money/calendar.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import {
  computeOccupancy,
  type Day,
  firstOfWeek,
  lastOfMonth,
  listMonths,
  listWeek,
  listWeeks,
} from "./days.ts";
import { formatFullDay, Legend, Pager, ZoneNote } from "./parts.tsx";
import { Slots } from "./slots.tsx";
import { occupancies, t } from "./words.ts";

/**
 * Adds months to a date. If the resulting month is too short, its last day is returned: 31 March plus one month is 30
 * April.
 */
function addMonths(date: string, months: number): string {
  const lastDay = lastOfMonth(firstOfMonth(date, months));
  return date.slice(8) < lastDay.slice(8) ? lastDay.slice(0, 8) + date.slice(8) : lastDay;
}

/** The day to which each key moves the focus, as the ARIA Authoring Practices define it for a date picker. */
const KEY_MOVES: Readonly<Record<string, (date: string) => string>> = {
  ArrowLeft: (date) => addDays(date, -1),
  ArrowRight: (date) => addDays(date, 1),
  ArrowUp: (date) => addDays(date, -7),
  ArrowDown: (date) => addDays(date, 7),
  Home: firstOfWeek,
  End: (date) => addDays(firstOfWeek(date), 6),
  PageUp: (date) => addMonths(date, -1),
  PageDown: (date) => addMonths(date, 1),
};

const useMonth = ({ id }: Resource, from: string | undefined, movedBooking?: Booking) =>
  useApi(
    "/resources/{id}/availability",
    {
      path: { id },
      query: { from, to: from && lastOfMonth(from), movedBookingId: movedBooking?.id },
    },
    { enabled: Boolean(from), keepsPrevious: true },
  );

/**
 * Loads a room's availability for the one or two visible months. `hasLoaded` turns true after the first load, and stays
 * true while other months load.
 */
function useDays(
  room: Resource,
  [firstMonth, secondMonth]: (string | undefined)[],
  movedBooking?: Booking,
): { days: Day[]; loading: Loadable<unknown>; hasLoaded: boolean } {
  const [month, nextMonth] = [
    useMonth(room, firstMonth, movedBooking),
    useMonth(room, secondMonth, movedBooking),
  ];
  const days = [
    ...(month.data?.days ?? []),
    ...((secondMonth && nextMonth.data?.days) || []),
  ];
  const loading = secondMonth && month.data ? nextMonth : month;
  const hasLoaded = useRef(false);
  hasLoaded.current ||= Boolean(loading.data);
  return { days, loading, hasLoaded: hasLoaded.current };
}

export function Calendar({
  room,
  movedBooking,
}: {
  room: Resource;
  movedBooking?: Booking;
}): VNode {
  const { path, query, route } = useLocation();
  const today = getToday(room.timeZone);
  const lastDay = addDays(today, room.daysAhead);
  const clamp = (date: string): string =>
    date < today ? today : date > lastDay ? lastDay : date;
  const requestedDay =
    parseDay(query.day ?? query.from) ??
    (movedBooking && toWallClock(movedBooking.from, room.timeZone).slice(0, 10));
  // The day that the user has reached with the keyboard or the month buttons. It decides which month is shown.
  const [browsedDay, setBrowsedDay] = useState<string>();
  const [firstMonth, secondMonth] = listMonths(
    clamp(browsedDay ?? requestedDay ?? today),
    today,
  );
  const { days, loading, hasLoaded } = useDays(
    room,
    [firstMonth, secondMonth],
    movedBooking,
  );
  const firstFreeDay = days.find(({ slots }) =>
    slots.some(({ reason }) => reason === null),
  );
  // The selected day is memoized, so that it doesn't jump when a neighbour books, another month loads, or midnight
  // passes.
  const selectedDay = useMemo(
    () => clamp(requestedDay ?? firstFreeDay?.date ?? firstMonth),
    [requestedDay, hasLoaded],
  );
  const focusedDay = clamp(browsedDay ?? selectedDay);
  const selectDay = (date: string): void => route(`${path}?day=${date}`, true);

  const grid = useRef<HTMLDivElement>(null);
  const wantsFocus = useRef(false);
  useLayoutEffect(() => {
    if (wantsFocus.current)
      grid.current?.querySelector<HTMLElement>("[tabindex='0']")?.focus();
    wantsFocus.current = false;
  });
  function onArrowKey(event: KeyboardEvent): void {
    const targetDay = !event.altKey && KEY_MOVES[event.key]?.(focusedDay);
    if (!targetDay) return;
    event.preventDefault();
    wantsFocus.current = clamp(targetDay) !== focusedDay;
    setBrowsedDay(clamp(targetDay));
  }

  function renderDay(date: string): VNode {
    const number = Number(date.slice(8));
    if (date !== clamp(date)) return <span class="day">{number}</span>;
    const occupancy = computeOccupancy(
      days.find((day) => day.date === date),
      room,
    );
    return (
      <button
        type="button"
        class={`day is-${occupancy}`}
        tabIndex={date === focusedDay ? 0 : -1}
        aria-label={`${formatFullDay(date)}: ${occupancies[occupancy]}`}
        aria-pressed={date === selectedDay}
        aria-current={date === today ? "date" : undefined}
        onKeyDown={onArrowKey}
        onClick={() => {
          setBrowsedDay(date);
          selectDay(date);
          // Scrolls to the time slots, because on a phone they are below the month grid.
          grid.current?.nextElementSibling?.scrollIntoView({ block: "nearest" });
        }}
      >
        <span>{number}</span>
      </button>
    );
  }

  const followingMonth = firstOfMonth(secondMonth ?? firstMonth, 1);
  return (
    <div class="calendar card card-body mb-3">
      <div ref={grid}>
        <Pager
          title={formatPeriodName(firstMonth.slice(0, 7))}
          earlier={[
            t.monthBefore,
            firstMonth > today && (() => setBrowsedDay(firstOfMonth(firstMonth, -1))),
          ]}
          later={[
            t.monthAfter,
            followingMonth <= lastDay && (() => setBrowsedDay(followingMonth)),
          ]}
        />
        <Month from={firstMonth} renderDay={renderDay} />
        {secondMonth && secondMonth <= lastDay && (
          <>
            <h2 class="h6 text-center mt-3">
              {formatPeriodName(secondMonth.slice(0, 7))}
            </h2>
            <Month from={secondMonth} renderDay={renderDay} />
          </>
        )}
        <Legend />
      </div>
      <div>
        {(!hasLoaded || loading.error) && (
          <WhenLoaded query={loading}>{() => null}</WhenLoaded>
        )}
        {hasLoaded && (
          <>
            <h2 class="h5 mb-3">{formatFullDay(selectedDay)}</h2>
            <Slots
              room={room}
              date={selectedDay}
              movedBooking={movedBooking}
              onChoose={() => selectDay(selectedDay)}
            />
          </>
        )}
        <ZoneNote timeZone={room.timeZone} />
      </div>
    </div>
  );
}

const Month = ({
  from,
  renderDay,
}: {
  from: string;
  renderDay: (date: string) => VNode;
}): VNode => (
  // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: screen readers then pass the arrow keys on
  <table class="month" role="grid" aria-label={formatPeriodName(from.slice(0, 7))}>
    <thead>
      <tr>
        {listWeek(from).map((date) => (
          <th key={date} scope="col">
            {formatDayParts(date, { weekday: "short" })}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {listWeeks(from).map((week) => (
        <tr key={week[0]}>
          {week.map((date) => (
            <td key={date}>{date.startsWith(from.slice(0, 7)) && renderDay(date)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

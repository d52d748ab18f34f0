/** A room's month beside the times of one day. The chosen day is in the address. */
import type { VNode } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Booking, Resource } from "../api/api.ts";
import { type Loadable, useApi } from "../api/hooks.ts";
import { formatDayParts } from "../language/format.ts";
import { addDays, firstOfMonth, parseDay } from "../language/period.ts";
import { wallClock } from "../marketplace/wall-clock.ts";
import { formatPeriodName } from "../money/calendar.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import {
  type Day,
  findToday,
  firstOfWeek,
  lastOfMonth,
  listMonths,
  listWeek,
  listWeeks,
  rateDay,
} from "./days.ts";
import { Legend, nameDayInFull, Pager, ZoneNote } from "./parts.tsx";
import { Slots } from "./slots.tsx";
import { occupancies, t } from "./words.ts";

/** The same day of another month, or its last one. */
function monthsLater(date: string, months: number): string {
  const last = lastOfMonth(firstOfMonth(date, months));
  return date.slice(8) < last.slice(8) ? last.slice(0, 8) + date.slice(8) : last;
}

/** The keys of a date picker in the ARIA Authoring Practices. */
const KEYS: Readonly<Record<string, (date: string) => string>> = {
  ArrowLeft: (date) => addDays(date, -1),
  ArrowRight: (date) => addDays(date, 1),
  ArrowUp: (date) => addDays(date, -7),
  ArrowDown: (date) => addDays(date, 7),
  Home: firstOfWeek,
  End: (date) => addDays(firstOfWeek(date), 6),
  PageUp: (date) => monthsLater(date, -1),
  PageDown: (date) => monthsLater(date, 1),
};

const useMonth = ({ id }: Resource, from: string | undefined, moving?: Booking) =>
  useApi(
    "/resources/{id}/availability",
    {
      path: { id },
      query: { from, to: from && lastOfMonth(from), movedBookingId: moving?.id },
    },
    { enabled: Boolean(from), keepsPrevious: true },
  );

/** `hasLoaded` stays true while other months load. */
function useDays(
  room: Resource,
  [first, second]: (string | undefined)[],
  moving?: Booking,
): { days: Day[]; loading: Loadable<unknown>; hasLoaded: boolean } {
  const [month, next] = [useMonth(room, first, moving), useMonth(room, second, moving)];
  const days = [...(month.data?.days ?? []), ...((second && next.data?.days) || [])];
  const loading = second && month.data ? next : month;
  const hasLoaded = useRef(false);
  hasLoaded.current ||= Boolean(loading.data);
  return { days, loading, hasLoaded: hasLoaded.current };
}

export function Calendar({ room, moving }: { room: Resource; moving?: Booking }): VNode {
  const { path, query, route } = useLocation();
  const today = findToday(room.timeZone);
  const lastDay = addDays(today, room.daysAhead);
  const clamp = (date: string): string =>
    date < today ? today : date > lastDay ? lastDay : date;
  const asked =
    parseDay(query.day ?? query.from) ??
    (moving && wallClock(moving.from, room.timeZone).slice(0, 10));
  // Where the keys and the arrows have led. It decides which month is shown.
  const [moved, setMoved] = useState<string>();
  const [first, second] = listMonths(clamp(moved ?? asked ?? today), today);
  const { days, loading, hasLoaded } = useDays(room, [first, second], moving);
  const firstOpen = days.find(({ slots }) => slots.some(({ reason }) => reason === null));
  // Once a day is shown, neither a neighbour's booking nor another month nor midnight replaces it.
  const chosen = useMemo(
    () => clamp(asked ?? firstOpen?.date ?? first),
    [asked, hasLoaded],
  );
  const cursor = clamp(moved ?? chosen);
  const choose = (date: string): void => route(`${path}?day=${date}`, true);

  const grid = useRef<HTMLDivElement>(null);
  const wantsFocus = useRef(false);
  useLayoutEffect(() => {
    if (wantsFocus.current)
      grid.current?.querySelector<HTMLElement>("[tabindex='0']")?.focus();
    wantsFocus.current = false;
  });
  function move(event: KeyboardEvent): void {
    const to = !event.altKey && KEYS[event.key]?.(cursor);
    if (!to) return;
    event.preventDefault();
    wantsFocus.current = clamp(to) !== cursor;
    setMoved(clamp(to));
  }

  function drawDay(date: string): VNode {
    const number = Number(date.slice(8));
    if (date !== clamp(date)) return <span class="day">{number}</span>;
    const occupancy = rateDay(
      days.find((one) => one.date === date),
      room,
    );
    return (
      <button
        type="button"
        class={`day is-${occupancy}`}
        tabIndex={date === cursor ? 0 : -1}
        aria-label={`${nameDayInFull(date)}: ${occupancies[occupancy]}`}
        aria-pressed={date === chosen}
        aria-current={date === today ? "date" : undefined}
        onKeyDown={move}
        onClick={() => {
          setMoved(date);
          choose(date);
          // On a phone, the times stand below the month.
          grid.current?.nextElementSibling?.scrollIntoView({ block: "nearest" });
        }}
      >
        <span>{number}</span>
      </button>
    );
  }

  const following = firstOfMonth(second ?? first, 1);
  return (
    <div class="calendar card card-body mb-3">
      <div ref={grid}>
        <Pager
          title={formatPeriodName(first.slice(0, 7))}
          earlier={[
            t.monthBefore,
            first > today && (() => setMoved(firstOfMonth(first, -1))),
          ]}
          later={[t.monthAfter, following <= lastDay && (() => setMoved(following))]}
        />
        <Month from={first} draw={drawDay} />
        {second && second <= lastDay && (
          <>
            <h2 class="h6 text-center mt-3">{formatPeriodName(second.slice(0, 7))}</h2>
            <Month from={second} draw={drawDay} />
          </>
        )}
        <Legend />
      </div>
      <div>
        {(!hasLoaded || loading.error) && (
          <WhenLoaded from={loading}>{() => null}</WhenLoaded>
        )}
        {hasLoaded && (
          <>
            <h2 class="h5 mb-3">{nameDayInFull(chosen)}</h2>
            <Slots
              room={room}
              date={chosen}
              moving={moving}
              onChoose={() => choose(chosen)}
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
  draw,
}: {
  from: string;
  draw: (date: string) => VNode;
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
            <td key={date}>{date.startsWith(from.slice(0, 7)) && draw(date)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

/** Repeats a new booking every week. If some dates are unavailable, it shows them, and offers to book the others. */
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Resource } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";
import { formatDayParts } from "../language/format.ts";
import { addDays, getToday } from "../language/period.ts";
import { toWallClock } from "../marketplace/wall-clock.ts";
import { ActionButton } from "../ui/button.tsx";
import { ControlledSelect } from "../ui/choice.tsx";
import { showToast } from "../ui/toast.tsx";
import { explain, t } from "./words.ts";

const MAX_DATES = 53;

/** Returns the days on which a weekly series can take place, up to the last day that the room can be booked for. */
export function listWeeklyDates(
  { timeZone, daysAhead }: Resource,
  from: string,
): string[] {
  const firstDay = toWallClock(from, timeZone).slice(0, 10);
  const lastDay = addDays(getToday(timeZone), daysAhead);
  return Array.from({ length: MAX_DATES }, (_, week) =>
    addDays(firstDay, 7 * week),
  ).filter((date) => date <= lastDay);
}

const formatDate = (date: string): string =>
  formatDayParts(date, { weekday: "short", day: "numeric", month: "short" });

export const RepeatSelect = (props: {
  dates: string[];
  count: number;
  onChange: (count: number) => void;
}): VNode => (
  <ControlledSelect
    label={t.repeat}
    isImmediate
    value={String(props.count)}
    onChange={(value) => props.onChange(Number(value))}
    choices={props.dates.map((date, index) => [
      String(index + 1),
      index === 0 ? t.onlyOnce : t.weeklyUntil({ day: formatDate(date) }),
    ])}
  />
);

interface Conflict {
  from: string;
  code: string;
}

function describeConflict({ code }: Conflict): string {
  if (code === "SLOT_TAKEN") return t.taken;
  if (code === "QUOTA_REACHED") return t.overLimit;
  return ["CLOSED_THAT_DAY", "OUTSIDE_OPENING_HOURS"].includes(code)
    ? t.closed
    : t.unavailable;
}

export function BookSeries(props: {
  booking: { resourceId: string; from: string; to: string; userId: string };
  dates: string[];
  onBooked: (() => void) | undefined;
}): VNode {
  const { booking, dates, onBooked } = props;
  const { route } = useLocation();
  const [conflicts, setConflicts] = useState<Conflict[]>([]);
  const freeCount = dates.length - conflicts.length;
  const container = useRef<HTMLDivElement>(null);
  // On a phone, the tab bar would otherwise hide the list of dates.
  useEffect(() => {
    if (conflicts.length > 0) container.current?.scrollIntoView({ block: "nearest" });
  }, [conflicts]);
  async function book(): Promise<void> {
    const skipConflicts = conflicts.length > 0;
    try {
      const { id, bookings, skipped } = await api.post("/booking-series", {
        body: { ...booking, every: "week", count: dates.length, skipConflicts },
      });
      const count = bookings.length;
      showToast(t.seriesBooked({ count, total: count + skipped.length }));
      if (onBooked) onBooked();
      else route(`/app/booking-series/${id}`);
    } catch (error) {
      if (!(error instanceof ApiError && error.code === "SERIES_CONFLICTS")) throw error;
      setConflicts(error.problem.conflicts as Conflict[]);
    }
  }
  return (
    <div ref={container} class="d-grid gap-3">
      {conflicts.length > 0 && (
        <div class="alert alert-warning mb-0" role="alert">
          <p class="mb-2">{t.datesUnavailable({ count: conflicts.length })}</p>
          <ul class="mb-0">
            {conflicts.map((conflict) => (
              <li key={conflict.from}>
                {formatDate(conflict.from.slice(0, 10))}: {describeConflict(conflict)}
              </li>
            ))}
          </ul>
        </div>
      )}
      {freeCount > 0 && (
        <ActionButton kind="primary" explain={explain} onClick={book}>
          {(conflicts.length > 0 ? t.bookOthers : t.bookDates)({ count: freeCount })}
        </ActionButton>
      )}
    </div>
  );
}

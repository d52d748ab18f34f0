/** The times of a day. One chooses when to begin, and then until when, which may be on a later day. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Booking, Resource } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { formatDayParts, formatTime } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { addDays, toInstants } from "../language/period.ts";
import { wallClock } from "../marketplace/wall-clock.ts";
import { usePerson } from "../shell/person.ts";
import { ControlledSelect } from "../ui/choice.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { type Booker, ConfirmBooking, ConfirmMove } from "./confirm.tsx";
import { type Day, isTaken, listRun, type Slot } from "./days.ts";
import { HOLDING } from "./parts.tsx";
import { explain, t } from "./words.ts";

interface Props {
  room: Resource;
  date: string;
  /** The booking that gets the chosen time. Default: a new one. */
  moving?: Booking | undefined;
  onChoose?: () => void;
  /** Default: the booking is opened. */
  onBooked?: () => void;
}

export function Slots(props: Props): VNode {
  const { id, unit, maxSlots, slotMinutes } = props.room;
  const reach = unit === "hour" ? Math.ceil((maxSlots * slotMinutes) / 1_440) : maxSlots;
  const found = useApi("/resources/{id}/availability", {
    path: { id },
    query: {
      from: props.date,
      to: addDays(props.date, reach),
      movedBookingId: props.moving?.id,
    },
  });
  // It is kept here, so that it stays when staff try another day.
  const booker = useState(usePerson().me.id);
  return (
    <WhenLoaded from={found}>
      {({ days }) => <Times key={props.date} {...props} days={days} booker={booker} />}
    </WhenLoaded>
  );
}

/** In the night in which the clocks go back, an hour comes twice, and its zone tells which is meant. */
function nameTime(at: string, timeZone: string): string {
  const isRepeated = [-3_600_000, 3_600_000].some(
    (ms) => wallClock(Date.parse(at) + ms, timeZone) === wallClock(at, timeZone),
  );
  return isRepeated
    ? new Date(at).toLocaleTimeString(locale(), {
        hour: "numeric",
        minute: "2-digit",
        timeZoneName: "short",
        timeZone,
      })
    : formatTime(at, timeZone);
}

function Times({
  days,
  booker,
  ...props
}: Props & { days: Day[]; booker: Booker }): VNode {
  const { room, date, moving } = props;
  const { id: resourceId, timeZone } = room;
  const { me } = usePerson();
  const day = toInstants({ from: date, to: date }, timeZone);
  const bookings =
    useAllPages("/bookings", {
      query: { resourceId, ...day, statuses: HOLDING },
    }).data ?? [];
  const all = days[0]?.slots ?? [];
  const shown = all.filter(
    (one) => isTaken(one) || [null, "too_short"].includes(one.reason),
  );
  const [length, setLength] = useState(room.minSlots);
  const isOwn = (slot: Slot): boolean =>
    bookings.some(
      ({ userId, from, to }) => userId === me.id && from < slot.to && to > slot.from,
    );
  // Nobody waits for a time that they have themselves, and a move can't wait.
  const isKept = (slot: Slot): boolean =>
    isTaken(slot) && (Boolean(moving) || isOwn(slot));
  // The slots stay as they were when they were chosen. If they are gone meanwhile, the server refuses and says why.
  const [run, setRun] = useState(() => {
    const [only, other] = shown;
    return only && !other && !isTaken(only) ? listRun(days, only.from, room, isKept) : [];
  });
  const chosen = run.slice(0, length);
  const summary = useRef<HTMLDivElement>(null);

  function drawSlot(slot: Slot): VNode {
    const state = !isTaken(slot) ? "free" : isOwn(slot) ? "own" : "full";
    const places = room.capacity > 1 && slot.free > 0 && t.places({ count: slot.free });
    return (
      <button
        key={slot.from}
        type="button"
        class={`day is-${state}`}
        aria-pressed={chosen.some(({ from }) => from === slot.from)}
        disabled={listRun(days, slot.from, room, isKept).length === 0}
        onClick={() => {
          setRun(listRun(days, slot.from, room, isKept));
          setLength(room.minSlots);
          props.onChoose?.();
          requestAnimationFrame(() =>
            summary.current?.scrollIntoView({ block: "nearest" }),
          );
        }}
      >
        <span>
          {nameTime(slot.from, timeZone)}
          {room.unit !== "hour" && ` – ${nameTime(slot.to, timeZone)}`}
        </span>{" "}
        <small>{isOwn(slot) ? t.yours : state === "full" ? t.taken : places}</small>
      </button>
    );
  }
  function nameEnd({ to }: Slot, at: number): [string, string] {
    const endsOn = wallClock(to, timeZone).slice(0, 10);
    const parts = [
      endsOn > date &&
        formatDayParts(endsOn, { weekday: "short", day: "numeric", month: "short" }),
      nameTime(to, timeZone),
      run.slice(0, at + 1).some(isTaken) && t.taken,
    ];
    return [String(at + 1), parts.filter(Boolean).join(" · ")];
  }
  const hints = Object.entries({
    too_soon: t.tooSoon,
    too_far_ahead: t.tooFar({ count: room.daysAhead }),
    quota: explain.QUOTA_REACHED,
    inactive: t.closedForNow,
  }).filter(([reason]) => all.some((slot) => slot.reason === reason));
  const note =
    hints[0]?.[1] ?? (shown.length === 0 && (days[0]?.closed?.note ?? t.noTimes));
  return (
    <>
      {note && <p class="text-body-secondary">{note}</p>}
      <div class={`slots ${room.unit === "hour" ? "" : "d-flex flex-column"}`}>
        {shown.map(drawSlot)}
      </div>
      {chosen.length > 0 && (
        <div ref={summary} class="d-grid gap-3 border-top mt-3 pt-3">
          {run.length > room.minSlots && (
            <ControlledSelect
              label={t.to}
              value={String(chosen.length)}
              onChange={(value) => setLength(Number(value))}
              choices={run.map(nameEnd).slice(room.minSlots - 1)}
            />
          )}
          {moving ? (
            <ConfirmMove room={room} slots={chosen} booking={moving} />
          ) : (
            <ConfirmBooking {...props} slots={chosen} booker={booker} />
          )}
        </div>
      )}
    </>
  );
}

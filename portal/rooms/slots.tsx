/** The times of a day. One chooses when to begin, and then until when, which may be on a later day. */
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Resource } from "../api/api.ts";
import { useAll, useApi } from "../api/hooks.ts";
import { money, nameDay, time } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { daysLater, toInstants } from "../language/period.ts";
import { wallClock } from "../marketplace/wall-clock.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { ActionButton } from "../ui/button.tsx";
import { Choice } from "../ui/choice.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { type Day, isTaken, listRun, type Slot } from "./days.ts";
import { HOLDING, span } from "./parts.tsx";
import { explain, t } from "./words.ts";

interface Props {
  room: Resource;
  date: string;
  onChoose?: () => void;
  /** Default: the booking is opened. */
  onBooked?: () => void;
}

export function Slots(props: Props): VNode {
  const { id, unit, maxSlots, slotMinutes } = props.room;
  const reach = unit === "hour" ? Math.ceil((maxSlots * slotMinutes) / 1_440) : maxSlots;
  const found = useApi("/resources/{id}/availability", {
    path: { id },
    query: { from: props.date, to: daysLater(props.date, reach) },
  });
  return <Loaded from={found}>{({ days }) => <Times {...props} days={days} />}</Loaded>;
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
    : time(at, timeZone);
}

function Times({ days, ...props }: Props & { days: Day[] }): VNode {
  const { room, date } = props;
  const { id: resourceId, timeZone } = room;
  const { me } = usePerson();
  const day = toInstants({ from: date, to: date }, timeZone);
  const bookings =
    useAll("/bookings", {
      query: { resourceId, ...day, statuses: HOLDING },
    }).data ?? [];
  const all = days[0]?.slots ?? [];
  const shown = all.filter(
    (one) => isTaken(one) || [null, "too_short"].includes(one.reason),
  );
  const [picked, setStart] = useState<string>();
  const [only, other] = shown;
  const start = picked ?? (only && !other && !isTaken(only) ? only.from : undefined);
  const [length, setLength] = useState(room.minSlots);
  const isOwn = (slot: Slot): boolean =>
    bookings.some(
      ({ userId, from, to }) => userId === me.id && from < slot.to && to > slot.from,
    );
  // Nobody waits for a time that they have themselves.
  const isKept = (slot: Slot): boolean => isTaken(slot) && isOwn(slot);
  const run = start ? listRun(days, start, room, isKept) : [];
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
          setStart(slot.from);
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
        nameDay(endsOn, { weekday: "short", day: "numeric", month: "short" }),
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
            <Choice
              label={t.to}
              value={String(chosen.length)}
              onChange={(value) => setLength(Number(value))}
              choices={run.map(nameEnd).slice(room.minSlots - 1)}
            />
          )}
          <Summary {...props} slots={chosen} />
        </div>
      )}
    </>
  );
}

function Summary({ room, slots, onBooked }: Props & { slots: Slot[] }): VNode {
  const { route } = useLocation();
  const { me } = usePerson();
  const { id, buildingId } = room;
  const times = { from: slots[0]?.from ?? "", to: slots.at(-1)?.to ?? "" };
  const units =
    room.unit === "hour" ? (slots.length * room.slotMinutes) / 60 : slots.length;
  const waits = slots.some(isTaken);
  const mayChoose = worksIn(me, buildingId) && !waits;
  const members =
    useAll("/members", { query: { buildingId } }, { enabled: mayChoose }).data ?? [];
  const residents = members
    .filter(({ userId, roles }) => userId !== me.id && roles.includes("resident"))
    .map(({ userId, displayName }) => [userId, displayName] as const);
  const [userId, setUserId] = useState(me.id);
  async function book(): Promise<void> {
    const made = await api.post("/bookings", {
      body: { resourceId: id, ...times, userId },
    });
    if (onBooked) onBooked();
    else route(`/app/bookings/${made.id}`);
  }
  async function wait(): Promise<void> {
    const made = await api.post("/resources/{id}/waiting", { path: { id }, body: times });
    route(`/app/waiting/${made.id}`);
  }
  return (
    <>
      {mayChoose && (
        <Choice
          label={t.who}
          value={userId}
          onChange={setUserId}
          choices={[[me.id, t.myself], ...residents]}
        />
      )}
      <div role="status">
        <div class="fw-semibold">{span(times, room.timeZone)}</div>
        {waits
          ? t.taken
          : room.price > 0 && money(Math.round(room.price * units), room.currency)}
      </div>
      <ActionButton kind="primary" explain={explain} onClick={waits ? wait : book}>
        {waits ? t.wait : t.book}
      </ActionButton>
    </>
  );
}

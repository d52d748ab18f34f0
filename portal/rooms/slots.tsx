/** Choosing a time: a first click marks its start, a second one its end. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { type Availability, api, type Resource } from "../api/api.ts";
import { money, time } from "../language/format.ts";
import { locale } from "../language/language.ts";
import { ActionButton } from "../ui/button.tsx";
import { span } from "./parts.tsx";
import { explain, t } from "./words.ts";

type Slot = Availability["days"][number]["slots"][number];

/** Too near the closing time to begin a booking, but good to end one. */
const canEnd = ({ reason }: Slot): boolean => reason === null || reason === "too_short";

function choose(
  all: Slot[],
  before: Slot[],
  slot: Slot,
  { minSlots, maxSlots }: Resource,
): Slot[] {
  const at = all.indexOf(slot);
  const start = before[0] ? all.indexOf(before[0]) : at;
  const between = all.slice(start, at + 1);
  const isEnd =
    before.length <= minSlots &&
    between.length > minSlots &&
    between.length <= maxSlots &&
    between.every(canEnd);
  if (isEnd) return between;
  return all.slice(at, at + minSlots);
}

export function Slots({
  room,
  slots,
  note,
}: {
  room: Resource;
  slots: Slot[];
  note?: string | null | undefined;
}): VNode {
  const [starts, setStarts] = useState<string[]>([]);
  const shown = slots.filter(({ reason }) => reason !== "past");
  const chosen = shown.filter(({ from }) => starts.includes(from));
  if (shown.length === 0)
    return <p class="text-body-secondary mb-0">{note ?? t.noTimes}</p>;
  const label = ({ from }: Slot): string =>
    room.unit === "day"
      ? new Date(from).toLocaleDateString(locale(), {
          weekday: "short",
          day: "numeric",
          timeZone: room.timeZone,
        })
      : time(from, room.timeZone);
  return (
    <>
      <p class="small text-body-secondary">
        {room.maxSlots > room.minSlots ? t.chooseSpan : t.chooseOne}
      </p>
      <div class="slots">
        {shown.map((slot) => (
          <button
            key={slot.from}
            type="button"
            class={`btn btn-${chosen.includes(slot) ? "primary" : "secondary"} ${canEnd(slot) ? "" : "text-decoration-line-through"}`}
            aria-pressed={chosen.includes(slot)}
            disabled={!canEnd(slot) && slot.reason !== "taken"}
            onClick={() =>
              setStarts(choose(shown, chosen, slot, room).map(({ from }) => from))
            }
          >
            {label(slot)}
            {slot.reason === "taken" && <span class="visually-hidden">{t.taken}</span>}
          </button>
        ))}
      </div>
      {shown.some(({ reason }) => reason === "quota") && (
        <p class="small mt-3 mb-0">{explain.QUOTA_REACHED}</p>
      )}
      {chosen.length > 0 && <Choice room={room} slots={chosen} />}
    </>
  );
}

function Choice({ room, slots }: { room: Resource; slots: Slot[] }): VNode {
  const { route } = useLocation();
  const times = { from: slots[0]?.from ?? "", to: slots.at(-1)?.to ?? "" };
  const units =
    room.unit === "hour" ? (slots.length * room.slotMinutes) / 60 : slots.length;
  async function book(): Promise<void> {
    const { id } = await api.post("/bookings", {
      body: { resourceId: room.id, ...times },
    });
    route(`/app/bookings/${id}`);
  }
  async function wait(): Promise<void> {
    const { id } = await api.post("/resources/{id}/waiting", {
      path: { id: room.id },
      body: times,
    });
    route(`/app/waiting/${id}`);
  }
  const isTaken = slots.some(({ reason }) => reason === "taken");
  return (
    <div class="d-flex flex-wrap align-items-center justify-content-between gap-2 border-top mt-3 pt-3">
      <div role="status">
        <div class="fw-semibold">{span(times, room.timeZone)}</div>
        {isTaken
          ? t.taken
          : room.price > 0 && money(Math.round(room.price * units), room.currency)}
      </div>
      <ActionButton kind="primary" explain={explain} onClick={isTaken ? wait : book}>
        {isTaken ? t.wait : t.book}
      </ActionButton>
    </div>
  );
}

/** A week of a room. The chosen day is in the address. */
import { ChevronLeft, ChevronRight } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import type { Availability, Resource } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { locale } from "../language/language.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { Slots } from "./slots.tsx";
import { t } from "./words.ts";

const DAY_MS = 86_400_000;
const WEEK = 7;

const later = (date: string, days: number): string =>
  new Date(Date.parse(date) + days * DAY_MS).toISOString().slice(0, 10);
const named = (date: string, options: Intl.DateTimeFormatOptions): string =>
  new Date(date).toLocaleDateString(locale(), { ...options, timeZone: "UTC" });
const isOpen = ({ slots }: Availability["days"][number]): boolean =>
  slots.some(({ reason }) => reason === null);

export function Calendar({ room }: { room: Resource }): VNode {
  const { path, query, route } = useLocation();
  const from = Number.isNaN(Date.parse(query.from ?? "")) ? undefined : query.from;
  // Without a start, the server begins with its today.
  const week = useApi("/resources/{id}/availability", {
    path: { id: room.id },
    query: { from },
  });
  const go = (to: Record<string, string>): void =>
    route(`${path}?${new URLSearchParams(to)}`, true);
  return (
    <Card>
      <Loaded from={week}>
        {({ days: all }) => {
          const days = all.slice(0, WEEK);
          const first = days[0]?.date ?? "";
          const chosen =
            days.find(({ date }) => date === query.day) ?? days.find(isOpen) ?? days[0];
          return (
            <>
              <div class="d-flex align-items-center justify-content-between mb-3">
                <button
                  type="button"
                  class="btn btn-secondary"
                  aria-label={t.earlier}
                  disabled={!from}
                  onClick={() => go({ from: later(first, -WEEK) })}
                >
                  <ChevronLeft aria-hidden="true" />
                </button>
                <h2 class="h6 mb-0">
                  {named(chosen?.date ?? first, { month: "long", year: "numeric" })}
                </h2>
                <button
                  type="button"
                  class="btn btn-secondary"
                  aria-label={t.later}
                  onClick={() => go({ from: later(first, WEEK) })}
                >
                  <ChevronRight aria-hidden="true" />
                </button>
              </div>
              {room.unit !== "day" && (
                <div class="week mb-3">
                  {days.map((one) => (
                    <button
                      key={one.date}
                      type="button"
                      class={`btn btn-${one === chosen ? "primary" : "secondary"} ${isOpen(one) ? "" : "text-decoration-line-through"}`}
                      aria-pressed={one === chosen}
                      onClick={() => go({ from: first, day: one.date })}
                    >
                      <span class="small">{named(one.date, { weekday: "short" })}</span>
                      {Number(one.date.slice(8))}
                    </button>
                  ))}
                </div>
              )}
              {room.unit === "day" ? (
                <Slots
                  key={first}
                  room={room}
                  slots={days.flatMap(({ slots }) => slots)}
                />
              ) : (
                <Slots
                  key={chosen?.date}
                  room={room}
                  slots={chosen?.slots ?? []}
                  note={chosen?.closed?.note}
                />
              )}
            </>
          );
        }}
      </Loaded>
    </Card>
  );
}

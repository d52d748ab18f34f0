/** The staff's week of all rooms. A phone has room for one of its days, which is in the address. */
import { Plus } from "lucide-preact";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Booking, Resource } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { formatDayParts, formatTime } from "../language/format.ts";
import { formatPeriod } from "../language/format-period.ts";
import { locale } from "../language/language.ts";
import { addDays, parseDay, toInstants } from "../language/period.ts";
import { useIsPaid } from "../payments/use-is-paid.ts";
import { t as paymentTexts } from "../payments/words.ts";
import { useBuilding } from "../shell/person.ts";
import { Dialog } from "../ui/dialog.tsx";
import { PagedList, WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { findToday, firstOfWeek, listWeek, rateDay } from "./days.ts";
import { AddRoom, HOLDING, nameDayInFull, Pager, RoomTabs, ZoneNote } from "./parts.tsx";
import { Slots } from "./slots.tsx";
import { statuses, t } from "./words.ts";

const showOnly = (date: string, chosen: string): string =>
  date === chosen ? "" : "d-none d-md-table-cell";

export default function Week(): VNode {
  const { id, timeZone } = useBuilding();
  const { path, query, route } = useLocation();
  const today = findToday(timeZone);
  const chosen = parseDay(query.day) ?? today;
  const go = (date: string) => (): void => route(`${path}?day=${date}`, true);
  const week = { from: firstOfWeek(chosen), to: addDays(firstOfWeek(chosen), 6) };
  const rooms = useAllPages("/buildings/{id}/resources", { path: { id } });
  const bookings = useAllPages("/bookings", {
    query: { buildingId: id, ...toInstants(week, timeZone), statuses: HOLDING },
  });
  return (
    <Page title={t.rooms} wide actions={<AddRoom />}>
      <RoomTabs />
      <PagedList from={rooms} empty={t.noRooms}>
        {(all) => (
          <div class="card card-body mb-3">
            <div class="week-head d-flex flex-wrap gap-2 mb-1">
              <Pager
                title={formatPeriod(week, locale())}
                earlier={[t.earlier, go(addDays(chosen, -7))]}
                later={[t.later, go(addDays(chosen, 7))]}
              />
              <button
                type="button"
                class="btn btn-secondary d-none d-md-block mb-2"
                onClick={go(today)}
              >
                {t.today}
              </button>
            </div>
            <div class="d-flex gap-1 d-md-none d-print-none mb-2">
              {listWeek(chosen).map((date) => (
                <button
                  key={date}
                  type="button"
                  class="day"
                  aria-pressed={date === chosen}
                  aria-current={date === today ? "date" : undefined}
                  onClick={go(date)}
                >
                  <small>{formatDayParts(date, { weekday: "short" })}</small>{" "}
                  {Number(date.slice(8))}
                </button>
              ))}
            </div>
            <WhenLoaded from={bookings}>
              {(held) => (
                <table class="week table mb-0" aria-label={t.week}>
                  <thead>
                    <tr>
                      <th scope="col">{t.room}</th>
                      {listWeek(chosen).map((date) => (
                        <th
                          key={date}
                          scope="col"
                          class={showOnly(date, chosen)}
                          aria-current={date === today ? "date" : undefined}
                        >
                          {formatDayParts(date, {
                            weekday: "short",
                            day: "numeric",
                            month: "short",
                          })}
                        </th>
                      ))}
                    </tr>
                  </thead>
                  <tbody>
                    {all
                      .toSorted((a, b) =>
                        a.name.localeCompare(b.name, locale(), { numeric: true }),
                      )
                      .map((room) => (
                        <RoomRow
                          key={room.id}
                          room={room}
                          chosen={chosen}
                          bookings={held}
                        />
                      ))}
                  </tbody>
                </table>
              )}
            </WhenLoaded>
            <ZoneNote timeZone={timeZone} />
          </div>
        )}
      </PagedList>
    </Page>
  );
}

function RoomRow({
  room,
  chosen,
  bookings,
}: {
  room: Resource;
  chosen: string;
  bookings: Booking[];
}): VNode {
  const { id, name, timeZone } = room;
  const dates = listWeek(chosen);
  const days = useApi("/resources/{id}/availability", {
    path: { id },
    query: { from: dates[0] },
  }).data?.days;
  const [booking, setBooking] = useState<string>();
  const close = (): void => setBooking(undefined);
  const own = bookings
    .filter(({ resourceId }) => resourceId === id)
    .sort((a, b) => a.from.localeCompare(b.from));
  return (
    <tr>
      <th scope="row">
        <a class="fw-semibold text-decoration-none" href={`/app/rooms/${id}`}>
          {name}
        </a>
      </th>
      {dates.map((date, at) => {
        const { from, to } = toInstants({ from: date, to: date }, timeZone);
        const day = days?.[at];
        const occupancy = rateDay(day, room);
        const nameHours = (one: Booking): string =>
          one.from <= from && one.to >= to
            ? t.allDay
            : `${one.from < from ? "…" : formatTime(one.from, timeZone)} – ${one.to > to ? "…" : formatTime(one.to, timeZone)}`;
        const title = `${name}, ${nameDayInFull(date)}`;
        return (
          <td
            key={date}
            class={`${showOnly(date, chosen)} ${occupancy === "none" && day ? "bg-body-tertiary" : ""}`}
          >
            {own
              .filter((one) => one.from < to && one.to > from)
              .map((one) => (
                <a
                  key={one.id}
                  class={`entry is-${one.status}`}
                  href={`/app/bookings/${one.id}`}
                >
                  <b>{nameHours(one)}</b>{" "}
                  {[one.userName, one.unitName].filter(Boolean).join(", ")}
                  {one.status.startsWith("pending") && (
                    <Pending of={one} timeZone={timeZone} />
                  )}
                </a>
              ))}
            {(day?.closed || (day && room.status === "inactive")) && (
              <span class="small text-body-secondary">
                {day.closed?.note ?? t.closed}
              </span>
            )}
            {["free", "partly"].includes(occupancy) && (
              <button
                type="button"
                class="btn btn-sm btn-secondary border-0 w-100"
                aria-label={`${t.book}: ${title}`}
                onClick={() => setBooking(date)}
              >
                <Plus aria-hidden="true" />
              </button>
            )}
            {booking === date && (
              <Dialog title={title} onClose={close}>
                <Slots room={room} date={date} onBooked={close} />
                <button
                  type="button"
                  class="btn btn-secondary w-100 mt-3"
                  onClick={close}
                >
                  {common.close}
                </button>
              </Dialog>
            )}
          </td>
        );
      })}
    </tr>
  );
}

function Pending({
  of: { id, status, holdExpiresAt },
  timeZone,
}: {
  of: Booking;
  timeZone: string;
}): VNode {
  const isPaid = useIsPaid(id, status === "pending_payment");
  const unpaid =
    status === "pending_payment" &&
    holdExpiresAt &&
    t.payBy({ at: formatTime(holdExpiresAt, timeZone) });
  return <> · {isPaid ? paymentTexts.paidUnconfirmed : unpaid || statuses[status]}</>;
}

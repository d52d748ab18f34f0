/** The staff's weekly overview of all rooms. A phone shows only one day of the week, which is kept in the URL. */
import { Plus } from "lucide-preact";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Booking, Resource } from "../api/api.ts";
import { useAllPages, useApi } from "../api/hooks.ts";
import { formatDayParts, formatTime } from "../language/format.ts";
import { formatPeriod } from "../language/format-period.ts";
import { dateLocale, locale } from "../language/language.ts";
import { addDays, getToday, parseDay, toInstants } from "../language/period.ts";
import { useIsPaid } from "../payments/use-is-paid.ts";
import { t as paymentTexts } from "../payments/words.ts";
import { useBuilding } from "../shell/person.ts";
import { Dialog } from "../ui/dialog.tsx";
import { PagedList, WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { common } from "../ui/words.ts";
import { computeOccupancy, firstOfWeek, listWeek } from "./days.ts";
import {
  AddRoom,
  formatFullDay,
  Pager,
  RESERVED_STATUSES,
  RoomTabs,
  ZoneNote,
} from "./parts.tsx";
import { Slots } from "./slots.tsx";
import { statuses, t } from "./words.ts";

const getDayClass = (date: string, selectedDay: string): string =>
  date === selectedDay ? "" : "d-none d-md-table-cell";

export default function Week(): VNode {
  const { id, timeZone } = useBuilding();
  const { path, query, route } = useLocation();
  const today = getToday(timeZone);
  const selectedDay = parseDay(query.day) ?? today;
  const goToDay = (date: string) => (): void => route(`${path}?day=${date}`, true);
  const week = {
    from: firstOfWeek(selectedDay),
    to: addDays(firstOfWeek(selectedDay), 6),
  };
  const rooms = useAllPages("/buildings/{id}/resources", { path: { id } });
  const bookings = useAllPages("/bookings", {
    query: { buildingId: id, ...toInstants(week, timeZone), statuses: RESERVED_STATUSES },
  });
  return (
    <Page title={t.rooms} wide actions={<AddRoom />}>
      <RoomTabs />
      <PagedList query={rooms} empty={t.noRooms}>
        {(items) => (
          <div class="card card-body mb-3">
            <div class="week-head d-flex flex-wrap gap-2 mb-1">
              <Pager
                title={formatPeriod(week, dateLocale())}
                earlier={[t.earlier, goToDay(addDays(selectedDay, -7))]}
                later={[t.later, goToDay(addDays(selectedDay, 7))]}
              />
              <button
                type="button"
                class="btn btn-secondary d-none d-md-block mb-2"
                onClick={goToDay(today)}
              >
                {t.today}
              </button>
            </div>
            <div class="week-days d-flex gap-1 d-md-none d-print-none mb-2">
              {listWeek(selectedDay).map((date) => (
                <button
                  key={date}
                  type="button"
                  class="day"
                  aria-pressed={date === selectedDay}
                  aria-current={date === today ? "date" : undefined}
                  onClick={goToDay(date)}
                >
                  <small>{formatDayParts(date, { weekday: "short" })}</small>{" "}
                  {Number(date.slice(8))}
                </button>
              ))}
            </div>
            <WhenLoaded query={bookings}>
              {(reservations) => (
                <table class="week table mb-0" aria-label={t.week}>
                  <thead>
                    <tr>
                      <th scope="col">{t.room}</th>
                      {listWeek(selectedDay).map((date) => (
                        <th
                          key={date}
                          scope="col"
                          class={getDayClass(date, selectedDay)}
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
                    {items
                      .toSorted((a, b) =>
                        a.name.localeCompare(b.name, locale(), { numeric: true }),
                      )
                      .map((room) => (
                        <RoomRow
                          key={room.id}
                          room={room}
                          selectedDay={selectedDay}
                          bookings={reservations}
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
  selectedDay,
  bookings,
}: {
  room: Resource;
  selectedDay: string;
  bookings: Booking[];
}): VNode {
  const { id, name, timeZone } = room;
  const dates = listWeek(selectedDay);
  const days = useApi("/resources/{id}/availability", {
    path: { id },
    query: { from: dates[0] },
  }).data?.days;
  const [dialogDay, setDialogDay] = useState<string>();
  const close = (): void => setDialogDay(undefined);
  const roomBookings = bookings
    .filter(({ resourceId }) => resourceId === id)
    .sort((a, b) => a.from.localeCompare(b.from));
  return (
    <tr>
      <th scope="row">
        <a class="fw-semibold text-decoration-none" href={`/app/rooms/${id}`}>
          {name}
        </a>
      </th>
      {dates.map((date, index) => {
        const { from, to } = toInstants({ from: date, to: date }, timeZone);
        const day = days?.[index];
        const occupancy = computeOccupancy(day, room);
        const formatHours = (booking: Booking): string =>
          booking.from <= from && booking.to >= to
            ? t.allDay
            : `${booking.from < from ? "…" : formatTime(booking.from, timeZone)} – ${booking.to > to ? "…" : formatTime(booking.to, timeZone)}`;
        const title = `${name}, ${formatFullDay(date)}`;
        return (
          <td
            key={date}
            class={`${getDayClass(date, selectedDay)} ${occupancy === "none" && day ? "bg-body-tertiary" : ""}`}
          >
            {roomBookings
              .filter((booking) => booking.from < to && booking.to > from)
              .map((booking) => (
                <a
                  key={booking.id}
                  class={`entry is-${booking.status}`}
                  href={`/app/bookings/${booking.id}`}
                >
                  <b>{formatHours(booking)}</b>{" "}
                  {[booking.userName, booking.unitName].filter(Boolean).join(", ")}
                  {booking.status.startsWith("pending") && (
                    <PendingNote booking={booking} timeZone={timeZone} />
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
                onClick={() => setDialogDay(date)}
              >
                <Plus aria-hidden="true" />
              </button>
            )}
            {dialogDay === date && (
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

function PendingNote({
  booking: { id, status, holdExpiresAt },
  timeZone,
}: {
  booking: Booking;
  timeZone: string;
}): VNode {
  const isPaid = useIsPaid(id, status === "pending_payment");
  const paymentDeadline =
    status === "pending_payment" &&
    holdExpiresAt &&
    t.payBy({ at: formatTime(holdExpiresAt, timeZone) });
  return (
    <> · {isPaid ? paymentTexts.paidUnconfirmed : paymentDeadline || statuses[status]}</>
  );
}

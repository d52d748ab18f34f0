/** The page that moves a booking to another time. The booking keeps its price, and normally also its length. */
import type { VNode } from "preact";
import type { Booking } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { usePerson, worksIn } from "../shell/person.ts";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { Calendar } from "./calendar.tsx";
import { restrictToLength } from "./days.ts";
import { formatTimeRange } from "./parts.tsx";
import { explain, t } from "./words.ts";

export default function MoveBooking({ id }: { id: string }): VNode {
  const { me } = usePerson();
  return (
    <Page title={t.move} back={`/app/bookings/${id}`}>
      <WhenLoaded query={useApi("/bookings/{id}", { path: { id } })}>
        {(booking) =>
          !worksIn(me, booking.buildingId) && booking.paymentId !== null ? (
            <NewTimeIfRefundable booking={booking} />
          ) : (
            <NewTime booking={booking} />
          )
        }
      </WhenLoaded>
    </Page>
  );
}

/** Says at once if the server would reject the move of a paid booking, so that the user doesn't choose a time in vain. */
function NewTimeIfRefundable({ booking }: { booking: Booking }): VNode {
  const { id, cancellation } = booking;
  return (
    <WhenLoaded query={useApi("/bookings/{id}/cancellation-preview", { path: { id } })}>
      {({ refundPercent }) =>
        cancellation.some((tier) => tier.refundPercent > refundPercent) ? (
          <p class="alert alert-warning">{explain.MOVE_TOO_LATE}</p>
        ) : (
          <NewTime booking={booking} />
        )
      }
    </WhenLoaded>
  );
}

function NewTime({ booking }: { booking: Booking }): VNode {
  const { resourceId: id, from, to } = booking;
  const availabilityQuery = useApi(
    "/resources/{id}/availability",
    { path: { id }, query: { from, to } },
    { keepsPrevious: true },
  );
  return (
    <WhenLoaded query={useApi("/resources/{id}", { path: { id } })}>
      {(room) => (
        <>
          <p>
            {t.moveHelp({
              room: room.name,
              when: formatTimeRange(booking, room.timeZone),
            })}
          </p>
          <WhenLoaded query={availabilityQuery}>
            {({ days }) => (
              <Calendar
                room={restrictToLength(room, booking, days)}
                movedBooking={booking}
              />
            )}
          </WhenLoaded>
        </>
      )}
    </WhenLoaded>
  );
}

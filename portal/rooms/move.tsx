/** Another time for a booking. It keeps its length, and so its price. */
import type { VNode } from "preact";
import type { Booking } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { money } from "../language/format.ts";
import { usePerson } from "../shell/person.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Page } from "../ui/page.tsx";
import { Calendar } from "./calendar.tsx";
import { fixLength } from "./days.ts";
import { span } from "./parts.tsx";
import { t } from "./words.ts";

export default function Move({ id }: { id: string }): VNode {
  return (
    <Page title={t.move} back={`/app/bookings/${id}`}>
      <Loaded from={useApi("/bookings/{id}", { path: { id } })}>
        {(booking) => <NewTime booking={booking} />}
      </Loaded>
    </Page>
  );
}

function NewTime({ booking }: { booking: Booking }): VNode {
  const { resourceId: id, from, to } = booking;
  const isCapped = booking.userId === usePerson().me.id && booking.paymentId !== null;
  const covered = useApi(
    "/resources/{id}/availability",
    { path: { id }, query: { from, to } },
    { keepsPrevious: true },
  );
  return (
    <Loaded from={useApi("/resources/{id}", { path: { id } })}>
      {(room) => (
        <>
          <p>{t.moveHelp({ room: room.name, when: span(booking, room.timeZone) })}</p>
          {isCapped && <RefundLimit of={booking} />}
          <Loaded from={covered}>
            {({ days }) => (
              <Calendar room={fixLength(room, booking, days)} moving={booking} />
            )}
          </Loaded>
        </>
      )}
    </Loaded>
  );
}

/** A later start does not bring back a refund that has lapsed. */
function RefundLimit({ of: { id, cancellation } }: { of: Booking }): VNode | null {
  const left = useApi("/bookings/{id}/cancellation-preview", { path: { id } }).data;
  if (!left || cancellation.every((tier) => tier.refundPercent <= left.refundPercent))
    return null;
  const sum = money(left.refundAmount, left.currency);
  return (
    <p class="alert alert-warning">
      {left.refundAmount > 0 ? t.moveRefundsAtMost({ sum }) : t.moveRefundsNothing}
    </p>
  );
}

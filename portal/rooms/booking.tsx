import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Booking, download } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDateTime, formatMoney, formatTime } from "../language/format.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { FailedRefunds } from "../payments/failed-refunds.tsx";
import { PaymentLinks } from "../payments/links.tsx";
import { useIsPaid } from "../payments/use-is-paid.ts";
import { t as paymentTexts } from "../payments/words.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";
import { ActionButton, Spinner } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { announce } from "../ui/toast.tsx";
import { BookingStatus, formatTimeRange, useTimeZone, ZoneNote } from "./parts.tsx";
import { explain, statuses, t } from "./words.ts";

const ACTIVE_STATUSES: readonly Booking["status"][] = [
  "pending_payment",
  "pending_approval",
  "confirmed",
  "checked_in",
];

/**
 * Returns whether the booking has begun, and updates while the page is open. It checks every 5 seconds instead of
 * setting one timer, because timers pause while a phone sleeps.
 */
function useHasBegun({ from }: Booking): boolean {
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 5_000);
    return () => clearInterval(timer);
  }, []);
  return Date.parse(from) < now;
}

export default function BookingPage({ id }: { id: string }): VNode {
  const bookingQuery = useApi("/bookings/{id}", { path: { id } });
  const timeZone = useTimeZone(bookingQuery.data?.buildingId);
  const { me } = usePerson();
  const isPaid = useIsPaid(id, bookingQuery.data?.status === "pending_payment");
  return (
    <Page title={bookingQuery.data?.resourceName ?? t.bookings} back="/app/bookings">
      <WhenLoaded query={bookingQuery}>
        {(booking) => (
          <Card>
            <MarkAsRead type="booking" ids={[booking.id]} />
            {booking.amount > 0 && <FailedRefunds subjectId={booking.id} />}
            <FactList
              facts={[
                [t.status, <BookingStatus key="status" booking={booking} />],
                [t.when, formatTimeRange(booking, timeZone)],
                [
                  t.bookedUntil,
                  booking.bookedTo && formatDateTime(booking.bookedTo, timeZone),
                ],
                [
                  t.who,
                  booking.userId !== me.id &&
                    [booking.userName, booking.unitName].filter(Boolean).join(", "),
                ],
                [
                  t.price,
                  booking.amount > 0 && formatMoney(booking.amount, booking.currency),
                ],
                [
                  t.refund,
                  booking.refundAmount
                    ? formatMoney(booking.refundAmount, booking.currency)
                    : null,
                ],
                [t.reason, booking.reasonText],
                [
                  t.series,
                  booking.seriesId && (
                    <a key="series" href={`/app/booking-series/${booking.seriesId}`}>
                      {t.allDates}
                    </a>
                  ),
                ],
              ]}
            />
            {isPaid && <p class="alert alert-info mt-3 mb-0">{paymentTexts.paidHelp}</p>}
            {!isPaid && booking.status === "pending_payment" && booking.holdExpiresAt && (
              <p class="alert alert-warning mt-3 mb-0">
                {(booking.userId === me.id ? t.heldUntil : t.lapsesAt)({
                  at: formatTime(booking.holdExpiresAt, timeZone),
                })}
              </p>
            )}
            {ACTIVE_STATUSES.includes(booking.status) && (
              <BookingActions booking={booking} isPaid={isPaid} />
            )}
            {booking.amount > 0 && (
              <div class="d-flex flex-wrap column-gap-4 row-gap-2 mt-3">
                <PaymentLinks subjectId={id} />
              </div>
            )}
            <ZoneNote timeZone={timeZone} />
          </Card>
        )}
      </WhenLoaded>
    </Page>
  );
}

function BookingActions({
  booking,
  isPaid,
}: {
  booking: Booking;
  isPaid: boolean;
}): VNode {
  const { me } = usePerson();
  const path = { id: booking.id };
  const isOwn = booking.userId === me.id;
  const canDecide =
    booking.status === "pending_approval" && manages(me, booking.buildingId);
  const hasBegun = useHasBegun(booking);
  const isRunning = hasBegun && !booking.status.startsWith("pending");
  const mayCancel = !isRunning || worksIn(me, booking.buildingId);
  return (
    <div class="d-flex flex-wrap gap-2 mt-3">
      {isOwn && !isPaid && booking.status === "pending_payment" && (
        <PayButton bookingId={booking.id} />
      )}
      {isOwn && booking.status === "confirmed" && booking.checkInOpensAt && (
        <ActionButton
          kind="primary"
          explain={explain}
          onClick={() => api.post("/bookings/{id}/check-in", { path })}
        >
          {t.checkIn}
        </ActionButton>
      )}
      {isRunning && (
        <DialogButton
          title={t.finish}
          onDone={() => announce(statuses.completed)}
          explain={explain}
          onSubmit={() => api.post("/bookings/{id}/finish", { path })}
        >
          <p>{t.finishHelp({ hasPrice: booking.amount > 0 })}</p>
        </DialogButton>
      )}
      {booking.status === "confirmed" && !isRunning && (
        <ActionButton
          worksWhenRetired
          onClick={() => download("booking.ics", "get", "/bookings/{id}.ics", { path })}
        >
          {t.toCalendar}
        </ActionButton>
      )}
      {!hasBegun && booking.status !== "checked_in" && (
        <a class="btn btn-secondary" href={`/app/bookings/${booking.id}/move`}>
          {t.move}
        </a>
      )}
      {canDecide ? (
        <>
          <ActionButton
            kind="primary"
            explain={explain}
            onClick={() => api.post("/bookings/{id}/approve", { path })}
          >
            {t.approve}
          </ActionButton>
          <DialogButton
            worksWhenRetired
            title={t.reject}
            onDone={() => announce(statuses.rejected)}
            kind="danger"
            onSubmit={({ text }) =>
              api.post("/bookings/{id}/reject", {
                path,
                body: { reason: text("reason") },
              })
            }
          >
            <TextArea name="reason" label={t.reason} rows={2} />
          </DialogButton>
        </>
      ) : (
        mayCancel && (
          <DialogButton
            worksWhenRetired
            title={t.cancel}
            onDone={() => announce(statuses.cancelled)}
            kind="danger"
            explain={explain}
            onSubmit={({ optional }) =>
              api.post("/bookings/{id}/cancel", {
                path,
                body: { reason: optional("reason") },
              })
            }
          >
            {booking.amount > 0 && booking.status !== "pending_payment" && (
              <div role="status">
                <RefundPreview bookingId={booking.id} />
              </div>
            )}
            {!isOwn && <TextArea name="reason" label={t.reason} rows={2} />}
          </DialogButton>
        )
      )}
    </div>
  );
}

/**
 * The button that leads to a booking's payment. It polls for the payment, which the billing service creates shortly
 * after the booking. With `?pay=1` in the URL, it then opens the payment automatically.
 */
function PayButton({ bookingId }: { bookingId: string }): VNode {
  const payment = useApi(
    "/payments",
    { query: { subjectId: bookingId } },
    { pollWhile: ({ items }) => items.length === 0 },
  ).data?.items[0];
  const { query, route } = useLocation();
  useEffect(() => {
    if (payment && query.pay) route(`/app/payments/${payment.id}`, true);
  }, [payment?.id]);
  return payment ? (
    <a class="btn btn-primary" href={`/app/payments/${payment.id}`}>
      {t.pay}
    </a>
  ) : (
    <button type="button" class="btn btn-primary" disabled>
      <Spinner /> {t.pay}
    </button>
  );
}

const RefundPreview = ({ bookingId }: { bookingId: string }): VNode => (
  <WhenLoaded
    query={useApi("/bookings/{id}/cancellation-preview", { path: { id: bookingId } })}
  >
    {({ refundAmount, currency }) => (
      <p>
        {refundAmount > 0
          ? t.refunded({ sum: formatMoney(refundAmount, currency) })
          : t.notRefunded}
      </p>
    )}
  </WhenLoaded>
);

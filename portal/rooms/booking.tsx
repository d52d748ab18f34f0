import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type Booking, download } from "../api/api.ts";
import { useApi } from "../api/hooks.ts";
import { formatDateTime, formatMoney, formatTime } from "../language/format.ts";
import { useIsPaid } from "../payments/use-is-paid.ts";
import { t as paymentTexts } from "../payments/words.ts";
import { manages, usePerson, worksIn } from "../shell/person.ts";
import { ActionButton, Spinner } from "../ui/button.tsx";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, FactList, Page } from "../ui/page.tsx";
import { Status, span, useTimeZone, ZoneNote } from "./parts.tsx";
import { explain, t } from "./words.ts";

const OPEN: readonly Booking["status"][] = [
  "pending_payment",
  "pending_approval",
  "confirmed",
  "checked_in",
];

/** Turns true while the page is open. It looks every few seconds, because timers stand still while a phone sleeps. */
function useHasBegun({ from }: Booking): boolean {
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 5_000);
    return () => clearInterval(timer);
  }, []);
  return Date.parse(from) < now;
}

export default function OneBooking({ id }: { id: string }): VNode {
  const found = useApi("/bookings/{id}", { path: { id } });
  const timeZone = useTimeZone(found.data?.buildingId);
  const { me } = usePerson();
  const isPaid = useIsPaid(id, found.data?.status === "pending_payment");
  return (
    <Page title={found.data?.resourceName ?? t.bookings} back="/app/bookings">
      <WhenLoaded from={found}>
        {(one) => (
          <Card>
            <FactList
              of={[
                [t.status, <Status key="status" of={one} />],
                [t.when, span(one, timeZone)],
                [t.bookedUntil, one.bookedTo && formatDateTime(one.bookedTo, timeZone)],
                [
                  t.who,
                  one.userId !== me.id &&
                    [one.userName, one.unitName].filter(Boolean).join(", "),
                ],
                [t.price, one.amount > 0 && formatMoney(one.amount, one.currency)],
                [
                  t.refund,
                  one.refundAmount ? formatMoney(one.refundAmount, one.currency) : null,
                ],
                [t.reason, one.reasonText],
              ]}
            />
            {isPaid && <p class="alert alert-info mt-3 mb-0">{paymentTexts.paidHelp}</p>}
            {!isPaid && one.status === "pending_payment" && one.holdExpiresAt && (
              <p class="alert alert-warning mt-3 mb-0">
                {(one.userId === me.id ? t.heldUntil : t.lapsesAt)({
                  at: formatTime(one.holdExpiresAt, timeZone),
                })}
              </p>
            )}
            {OPEN.includes(one.status) && <Steps of={one} isPaid={isPaid} />}
            <ZoneNote timeZone={timeZone} />
          </Card>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Steps({ of, isPaid }: { of: Booking; isPaid: boolean }): VNode {
  const { me } = usePerson();
  const path = { id: of.id };
  const isOwn = of.userId === me.id;
  const decides = of.status === "pending_approval" && manages(me, of.buildingId);
  const hasBegun = useHasBegun(of);
  const isRunning = hasBegun && !of.status.startsWith("pending");
  const mayCancel = !isRunning || worksIn(me, of.buildingId);
  return (
    <div class="d-flex flex-wrap gap-2 mt-3">
      {isOwn && !isPaid && of.status === "pending_payment" && <Pay bookingId={of.id} />}
      {isOwn && of.status === "confirmed" && of.checkInOpensAt && (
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
          explain={explain}
          onSubmit={() => api.post("/bookings/{id}/finish", { path })}
        >
          <p>{t.finishHelp({ hasPrice: of.amount > 0 })}</p>
        </DialogButton>
      )}
      {of.status === "confirmed" && !isRunning && (
        <ActionButton
          onClick={() => download("booking.ics", "get", "/bookings/{id}.ics", { path })}
        >
          {t.toCalendar}
        </ActionButton>
      )}
      {!hasBegun && of.status !== "checked_in" && (
        <a class="btn btn-secondary" href={`/app/bookings/${of.id}/move`}>
          {t.move}
        </a>
      )}
      {decides ? (
        <>
          <ActionButton
            kind="primary"
            onClick={() => api.post("/bookings/{id}/approve", { path })}
          >
            {t.approve}
          </ActionButton>
          <DialogButton
            title={t.reject}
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
            title={t.cancel}
            kind="danger"
            explain={explain}
            onSubmit={({ optional }) =>
              api.post("/bookings/{id}/cancel", {
                path,
                body: { reason: optional("reason") },
              })
            }
          >
            {of.amount > 0 && of.status !== "pending_payment" && (
              <Refund bookingId={of.id} />
            )}
            {!isOwn && <TextArea name="reason" label={t.reason} rows={2} />}
          </DialogButton>
        )
      )}
    </div>
  );
}

/** Billing creates the payment a moment after the booking. With `?pay=1`, the page then goes on to it. */
function Pay({ bookingId }: { bookingId: string }): VNode {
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

const Refund = ({ bookingId }: { bookingId: string }): VNode => (
  <WhenLoaded
    from={useApi("/bookings/{id}/cancellation-preview", { path: { id: bookingId } })}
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

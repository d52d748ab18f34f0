/**
 * The page on which a user pays for a booking, a quote or an invoice. A payment counts as paid only when the API says
 * so, never because of the payment provider's redirect.
 */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type BegunPayment, type Payment } from "../api/api.ts";
import { refetchAll, useAction, useApi } from "../api/hooks.ts";
import { appendPeriod, formatDateTime, formatMoney } from "../language/format.ts";
import { MarkAsRead } from "../notifications/mark-as-read.ts";
import { getSubjectPath } from "../notifications/subjects.ts";
import { useMembers } from "../people/members.ts";
import { formatTimeRange } from "../rooms/parts.tsx";
import { RefundTerms } from "../rooms/refund-terms.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { Spinner } from "../ui/button.tsx";
import { WhenLoaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { ErrorAlert, InputError } from "../ui/problem.tsx";
import { isOpen, PaymentOutcome } from "./outcome.tsx";
import { RefundButton } from "./refund.tsx";
import { StripeForm } from "./stripe-form.tsx";
import { useManagedJob } from "./use-managed-job.ts";
import { usePollingWindow } from "./use-polling-window.ts";
import { explain, subjectLinkLabels, t } from "./words.ts";

export default function PaymentPage({ id }: { id: string }): VNode {
  const { query, path, route } = useLocation();
  // The payment provider adds `redirect_status` to the URL when it sends the payer back to this page.
  const isSent = ["succeeded", "processing"].includes(query.redirect_status ?? "");
  const hasReturnedUnpaid = query.redirect_status === "failed";
  const shouldPoll = usePollingWindow(isSent);
  const paymentQuery = useApi(
    "/payments/{id}",
    { path: { id } },
    {
      // Also polls after a failed attempt, because the payer may be back before the provider has reported the declined
      // card.
      pollWhile: (payment) =>
        shouldPoll &&
        (payment.status === "processing" ||
          (isOpen(payment) && (isSent || (hasReturnedUnpaid && !payment.failure)))),
    },
  );
  // When the payment finishes, the page's data are reloaded. A paid quote or invoice changes too, and the live update
  // stream doesn't report that.
  const isFinished = paymentQuery.data !== undefined && !isOpen(paymentQuery.data);
  useEffect(() => {
    if (isFinished) void refetchAll();
  }, [paymentQuery.data?.status]);
  const { me, buildings } = usePerson();
  const job = useManagedJob(paymentQuery.data);
  const backPath = job
    ? `/app/jobs/${job.id}`
    : paymentQuery.data && getSubjectPath(paymentQuery.data.subject);
  const zone = buildings.find(
    (building) => building.id === paymentQuery.data?.buildingId,
  )?.timeZone;
  return (
    <Page title={t.payment} {...(backPath && { back: backPath })}>
      <WhenLoaded query={paymentQuery}>
        {(payment) => (
          <Card>
            <MarkAsRead type="payment" ids={[id]} />
            <Purchase payment={payment} zone={zone} />
            {manages(me, payment.buildingId) && <Payer payment={payment} />}
            <div role="status">
              {isOpen(payment) && isSent && (
                <p class="alert alert-info">
                  {shouldPoll && <Spinner />} {shouldPoll ? t.confirming : t.unconfirmed}
                </p>
              )}
              {!isOpen(payment) && <PaymentOutcome payment={payment} zone={zone} />}
            </div>
            {isOpen(payment) && !isSent && payment.expiresAt && (
              <p>{t.payUntil({ at: formatDateTime(payment.expiresAt, zone) })}</p>
            )}
            {isOpen(payment) && !isSent && payment.payerId === me.id ? (
              <PayButton
                payment={payment}
                hasReturnedUnpaid={hasReturnedUnpaid}
                onSent={() => route(`${path}?redirect_status=processing`, true)}
              />
            ) : (
              <>
                {isOpen(payment) && !isSent && <p>{t.unpaid}</p>}
                <a class="btn btn-primary" href={backPath ?? ""}>
                  {subjectLinkLabels[payment.subject.type]}
                </a>{" "}
                {manages(me, payment.buildingId) && (
                  <RefundButton payment={payment} />
                )}{" "}
              </>
            )}
          </Card>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Payer({ payment: { buildingId, payerId } }: { payment: Payment }): VNode {
  return (
    <p>{useMembers(buildingId).data?.find(({ userId }) => userId === payerId)?.label}</p>
  );
}

function Purchase({
  payment,
  zone,
}: {
  payment: Payment;
  zone: string | undefined;
}): VNode {
  const { type, id } = payment.subject;
  const input = { path: { id } };
  const booking = useApi("/bookings/{id}", input, { enabled: type === "booking" }).data;
  const quote = useApi("/quotes/{id}", input, { enabled: type === "quote" }).data;
  const job = useManagedJob(payment);
  const invoice = useApi("/invoices/{id}", input, { enabled: type === "invoice" }).data;
  return (
    <div class="mb-3">
      <p class="text-body-secondary mb-0">
        {(booking && `${booking.resourceName} · ${formatTimeRange(booking, zone)}`) ??
          (quote ?? job)?.title ??
          (invoice &&
            `${appendPeriod(invoice.lines[0]?.text, invoice.period)} · ${invoice.number}`) ??
          "\u00a0"}
      </p>
      <p class="fs-1 fw-semibold mb-0">{formatMoney(payment.amount, payment.currency)}</p>
      {booking && isOpen(payment) && <RefundTerms {...booking} timeZone={zone} />}
    </div>
  );
}

function PayButton(props: {
  payment: Payment;
  hasReturnedUnpaid: boolean;
  onSent: () => void;
}): VNode {
  const { id, failure } = props.payment;
  const [begunPayment, setBegunPayment] = useState<BegunPayment>();
  const { query, path, route } = useLocation();
  const { run, isBusy, error } = useAction();
  const returnUrl = `${location.origin}/app/payments/${id}`;

  async function begin(): Promise<void> {
    const response = await api.post("/payments/{id}/confirm", { path: { id } });
    if (response.payUrl) {
      const page = new URL(response.payUrl);
      page.searchParams.set("return_url", returnUrl);
      location.assign(page);
    } else if (response.publishableKey) setBegunPayment(response);
    else throw new InputError(explain.PAYMENTS_OFF);
  }

  // The parameter is removed first, so that Back from the provider's page doesn't lead there again.
  useEffect(() => {
    if (!query.begin) return;
    route(path, true);
    void run(begin);
  }, []);

  if (begunPayment)
    return (
      <StripeForm payment={begunPayment} returnUrl={returnUrl} onSent={props.onSent} />
    );
  return (
    <>
      {(failure || props.hasReturnedUnpaid) && (
        <p class="alert alert-warning" role="alert">
          {failure ? t.declinedOnce : t.notFinished}
        </p>
      )}
      <ErrorAlert error={error} explain={explain} />
      <button
        type="button"
        class="btn btn-primary w-100"
        aria-disabled={isBusy}
        onClick={() => run(begin)}
      >
        {isBusy && <Spinner />} {t.begin}
      </button>
      <p class="form-text mt-2 mb-0">{t.safe}</p>
    </>
  );
}

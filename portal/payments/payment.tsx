/** Pays a payment, whatever it is for. Only the API's status counts as paid, never the provider's redirection. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type BegunPayment, type Payment } from "../api/api.ts";
import { readAgain, useApi } from "../api/hooks.ts";
import { moment, money, withPeriod } from "../language/format.ts";
import { pathOf } from "../notifications/subjects.ts";
import { span } from "../rooms/parts.tsx";
import { RefundTerms } from "../rooms/refund-terms.tsx";
import { manages, usePerson } from "../shell/person.ts";
import { ActionButton, Spinner } from "../ui/button.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Card, Page } from "../ui/page.tsx";
import { InputError } from "../ui/problem.tsx";
import { isOpen, Outcome } from "./outcome.tsx";
import { usePatience } from "./patience.ts";
import { RefundButton } from "./refund.tsx";
import { StripeForm } from "./stripe-form.tsx";
import { explain, t, toSubject } from "./words.ts";

export default function OnePayment({ id }: { id: string }): VNode {
  const { query, path, route } = useLocation();
  // In the address, as the provider's pages put it there.
  const isSent = ["succeeded", "processing"].includes(query.redirect_status ?? "");
  const hasLeft = query.redirect_status === "failed";
  const isPatient = usePatience(isSent);
  const found = useApi(
    "/payments/{id}",
    { path: { id } },
    {
      // The payer may be back before the provider has told us of a declined card.
      pollWhile: (one) =>
        isPatient &&
        (one.status === "processing" ||
          (isOpen(one) && (isSent || (hasLeft && !one.failure)))),
    },
  );
  // The subject changes with its payment, which the stream does not announce.
  const isOver = found.data !== undefined && !isOpen(found.data);
  useEffect(() => {
    if (isOver) void readAgain();
  }, [found.data?.status]);
  const { me, buildings } = usePerson();
  const back = found.data && pathOf(found.data.subject);
  const zone = buildings.find((one) => one.id === found.data?.buildingId)?.timeZone;
  return (
    <Page title={t.payment} {...(back && { back })}>
      <Loaded from={found}>
        {(one) => (
          <Card>
            <Purchase of={one} zone={zone} />
            <div role="status">
              {isOpen(one) && isSent && (
                <p class="alert alert-info">
                  {isPatient && <Spinner />} {isPatient ? t.confirming : t.unconfirmed}
                </p>
              )}
              {!isOpen(one) && <Outcome of={one} zone={zone} />}
            </div>
            {isOpen(one) && !isSent && one.expiresAt && (
              <p>{t.payUntil({ at: moment(one.expiresAt, zone) })}</p>
            )}
            {isOpen(one) && !isSent && one.payerId === me.id ? (
              <Pay
                of={one}
                hasLeft={hasLeft}
                onSent={() => route(`${path}?redirect_status=processing`, true)}
              />
            ) : (
              <>
                {isOpen(one) && !isSent && <p>{t.unpaid}</p>}
                <a class="btn btn-primary" href={back ?? ""}>
                  {toSubject[one.subject.type]}
                </a>{" "}
                {manages(me, one.buildingId) && <RefundButton of={one} />}{" "}
              </>
            )}
          </Card>
        )}
      </Loaded>
    </Page>
  );
}

function Purchase({ of, zone }: { of: Payment; zone: string | undefined }): VNode {
  const { type, id } = of.subject;
  const input = { path: { id } };
  const booking = useApi("/bookings/{id}", input, { enabled: type === "booking" }).data;
  const quote = useApi("/quotes/{id}", input, { enabled: type === "quote" }).data;
  const invoice = useApi("/invoices/{id}", input, { enabled: type === "invoice" }).data;
  return (
    <div class="mb-3">
      <p class="text-body-secondary mb-0">
        {(booking && `${booking.resourceName} · ${span(booking, zone)}`) ??
          quote?.title ??
          (invoice &&
            `${withPeriod(invoice.lines[0]?.text, invoice.period)} · ${invoice.number}`) ??
          "\u00a0"}
      </p>
      <p class="fs-1 fw-semibold mb-0">{money(of.amount, of.currency)}</p>
      {booking && isOpen(of) && <RefundTerms {...booking} timeZone={zone} />}
    </div>
  );
}

function Pay(props: { of: Payment; hasLeft: boolean; onSent: () => void }): VNode {
  const { id, failure } = props.of;
  const [begun, setBegun] = useState<BegunPayment>();
  const returnUrl = `${location.origin}/app/payments/${id}`;

  async function begin(): Promise<void> {
    const answer = await api.post("/payments/{id}/confirm", { path: { id } });
    if (answer.payUrl) {
      const page = new URL(answer.payUrl);
      page.searchParams.set("return_url", returnUrl);
      location.assign(page);
    } else if (answer.publishableKey) setBegun(answer);
    else throw new InputError(explain.PAYMENTS_OFF);
  }

  if (begun) return <StripeForm of={begun} returnUrl={returnUrl} onSent={props.onSent} />;
  return (
    <>
      {(failure || props.hasLeft) && (
        <p class="alert alert-warning" role="alert">
          {failure ? t.declinedOnce : t.notFinished}
        </p>
      )}
      <ActionButton kind="primary" class="w-100" explain={explain} onClick={begin}>
        {t.begin}
      </ActionButton>
      <p class="form-text mt-2 mb-0">{t.safe}</p>
    </>
  );
}

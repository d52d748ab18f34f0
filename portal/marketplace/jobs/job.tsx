/** A job, for both sides and for the manager who decides a dispute. */

import type { VNode } from "preact";
import type { Job } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { formatDay, formatMoney, formatTime } from "../../language/format.ts";
import { t as paymentTexts } from "../../payments/words.ts";
import { installed } from "../../shell/services.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { OrderHistory } from "../history.tsx";
import { type Party, toParty, usePlace } from "../hooks.ts";
import { dotted, ProviderLink, span } from "../parts.tsx";
import { terms } from "../words.ts";
import { Proposal } from "./move.tsx";
import { JobReviews } from "./reviews.tsx";
import { JobStatus, useIsJobPaid } from "./rows.tsx";
import { Steps } from "./steps.tsx";
import { hints, t } from "./words.ts";

export default function OneJob({ id }: { id: string }): VNode {
  const found = useApi(
    "/jobs/{id}",
    { path: { id } },
    // Billing creates the payment a moment after the job.
    { pollWhile: ({ status, paymentId }) => status === "payment_pending" && !paymentId },
  );
  return (
    <Page title={found.data?.title || terms.jobs} back="/app/jobs">
      <WhenLoaded from={found}>{(one) => <Details of={one} />}</WhenLoaded>
    </Page>
  );
}

/** What happens next. */
function hintOf(
  { status, payBefore, nextStepAt, from, canDecide }: Job,
  party: Party,
  timeZone: string | undefined,
): string | undefined {
  const isCustomer = party === "customer";
  if (status === "disputed") return canDecide ? hints.decide : hints.disputed;
  if (status === "payment_pending")
    return isCustomer
      ? hints.pay({ time: formatTime(payBefore ?? from, timeZone) })
      : hints.unpaid;
  if (status === "delivered" && nextStepAt)
    return (isCustomer ? hints.confirm : hints.unconfirmed)({
      day: formatDay(nextStepAt, timeZone),
    });
  return undefined;
}

function Details({ of }: { of: Job }): VNode {
  const party = toParty(of);
  const place = usePlace(of.buildingId);
  const isProvider = party === "provider";
  const hint = useIsJobPaid(of)
    ? paymentTexts.paidHelp
    : hintOf(of, party, place?.timeZone);
  const refund = Math.max(of.refundAmount ?? 0, of.refundedAmount);
  return (
    <>
      <Card>
        <FactList
          of={[
            [terms.status, <JobStatus key="status" of={of} />],
            [terms.reason, of.reasonText && <span class="prose">{of.reasonText}</span>],
            [terms.orderedFor, of.forBuilding && !isProvider && terms.building],
            [terms.when, span(of, place?.timeZone)],
            [terms.where, dotted(place?.name, place?.address, of.contact?.unitName)],
            [terms.provider, !isProvider && <ProviderLink of={of} />],
            [
              isProvider ? t.customer : t.contact,
              of.contact && <Contact of={of.contact} isNamed={isProvider} />,
            ],
            [
              terms.price,
              dotted(formatMoney(of.amount, of.currency), of.onAccount && t.onAccount),
            ],
            [
              t.commission,
              isProvider &&
                of.commission > 0 &&
                refund === 0 &&
                formatMoney(of.commission, of.currency),
            ],
            [
              of.onAccount ? t.notOwed : t.refund,
              refund > 0 && formatMoney(refund, of.currency),
            ],
          ]}
        />
        {hint && <p class="alert alert-info mt-3 mb-0">{hint}</p>}
        {of.chargeback === "opened" && (
          <p class="alert alert-warning mt-3 mb-0">{hints.chargeback}</p>
        )}
        {of.proposal && <Proposal of={of} proposal={of.proposal} party={party} />}
        <Steps of={of} party={party} />
      </Card>
      {of.status === "completed" && <JobReviews of={of} party={party} />}
      <OrderHistory of={of} />
      <Papers of={of} party={party} />
    </>
  );
}

const Contact = ({
  of: { name, email, phone },
  isNamed,
}: {
  of: NonNullable<Job["contact"]>;
  isNamed: boolean;
}): VNode => (
  <div class="d-flex flex-column gap-1">
    {isNamed && name}
    {phone && <a href={`tel:${phone}`}>{phone}</a>}
    {email && <a href={`mailto:${email}`}>{email}</a>}
  </div>
);

/** Where the job comes from, and its invoices. */
function Papers({ of, party }: { of: Job; party: Party }): VNode {
  const hasEnded = of.status === "completed" || of.status === "cancelled";
  const invoices = useAllPages(
    "/invoices",
    { query: { subjectId: of.quoteId } },
    { enabled: installed.billing && hasEnded },
  ).data;
  return (
    <div class="d-flex flex-wrap column-gap-4 row-gap-2 mb-3">
      {party !== "manager" && <a href={`/app/quotes/${of.quoteId}`}>{t.toQuote}</a>}
      {of.ticketId &&
        (party !== "provider" || (!hasEnded && of.status !== "payment_pending")) && (
          <a href={`/app/tickets/${of.ticketId}`}>{terms.toTicket}</a>
        )}
      {invoices?.map(({ id, kind, number }) => (
        <a key={id} href={`/app/invoices/${id}`}>
          {kind === "invoice" ? t.invoice : t.creditNote} {number}
        </a>
      ))}
    </div>
  );
}

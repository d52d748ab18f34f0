/**
 * The page of one marketplace job. The customer and the provider use it, and so does the manager who decides a dispute.
 */

import type { ComponentChildren, VNode } from "preact";
import type { Job } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { formatDay, formatMoney, formatTime } from "../../language/format.ts";
import { MarkAsRead } from "../../notifications/mark-as-read.ts";
import { FailedRefunds } from "../../payments/failed-refunds.tsx";
import { PaymentLinks } from "../../payments/links.tsx";
import { t as paymentTexts } from "../../payments/words.ts";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Card, FactList, Page } from "../../ui/page.tsx";
import { OrderHistory } from "../history.tsx";
import { type Party, toParty, useBuildingById } from "../hooks.ts";
import { formatTimeRange, joinWithDots, ProviderLink } from "../parts.tsx";
import { terms } from "../words.ts";
import { JobActions, WhoDecides } from "./actions.tsx";
import { TimeProposal } from "./move.tsx";
import { JobReviews } from "./reviews.tsx";
import { JobStatus, useIsJobPaid } from "./rows.tsx";
import { hints, t } from "./words.ts";

const REFUND_POLL_MS = 5_000;

export default function JobPage({ id }: { id: string }): VNode {
  const jobQuery = useApi(
    "/jobs/{id}",
    { path: { id } },
    // The billing service creates the payment shortly after the job, and reports its refunds at any later time.
    {
      pollWhile: ({ status, paymentId }) =>
        paymentId ? REFUND_POLL_MS : status === "payment_pending",
    },
  );
  return (
    <Page title={jobQuery.data?.title || terms.jobs} back="/app/jobs">
      <WhenLoaded query={jobQuery}>{(job) => <Details job={job} />}</WhenLoaded>
    </Page>
  );
}

/** Returns a text that tells the user what happens next with the job, if the job's status has such a text. */
function describeNextStep(
  job: Job,
  party: Party,
  timeZone: string | undefined,
): ComponentChildren {
  const { status, payBefore, nextStepAt, from, canDecide } = job;
  const isCustomer = party === "customer";
  if (status === "disputed") return canDecide ? hints.decide : <WhoDecides job={job} />;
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

const showProse = (text: string | null | undefined) =>
  text && <span class="prose">{text}</span>;

/** Returns the reason for the job's status. For a dispute, it returns both sides and the decision. */
const listReasons = ({
  status,
  reasonText,
  dispute,
  complainant,
}: Job): [string, ComponentChildren][] =>
  dispute
    ? [
        [t.customer, complainant && <Contact contact={complainant} showsName />],
        [t.complaint, showProse(dispute.complaint)],
        [t.providerAnswer, showProse(dispute.answer)],
        [t.decision, status !== "disputed" && showProse(reasonText)],
      ]
    : [[terms.reason, showProse(reasonText)]];

function Details({ job }: { job: Job }): VNode {
  const party = toParty(job);
  const building = useBuildingById(job.buildingId);
  const isProvider = party === "provider";
  const hint = useIsJobPaid(job)
    ? paymentTexts.paidHelp
    : describeNextStep(job, party, building?.timeZone);
  const refund = Math.max(job.refundAmount ?? 0, job.refundedAmount);
  return (
    <>
      <FailedRefunds subjectId={job.quoteId} />
      <Card>
        <MarkAsRead type="job" ids={[job.id]} />
        <FactList
          facts={[
            [terms.status, <JobStatus key="status" job={job} />],
            ...listReasons(job),
            [terms.orderedFor, job.forBuilding && !isProvider && terms.building],
            [terms.when, formatTimeRange(job, building?.timeZone)],
            [
              terms.where,
              joinWithDots(
                building?.name,
                building?.address,
                (job.complainant ?? job.contact)?.unitName,
              ),
            ],
            [terms.provider, !isProvider && <ProviderLink provider={job} />],
            [
              isProvider ? t.customer : t.contact,
              job.contact && <Contact contact={job.contact} showsName={isProvider} />,
            ],
            [
              terms.price,
              joinWithDots(
                formatMoney(job.amount, job.currency),
                job.onAccount && t.onAccount,
              ),
            ],
            [
              t.commission,
              isProvider &&
                job.commission > 0 &&
                refund === 0 &&
                formatMoney(job.commission, job.currency),
            ],
            [
              job.onAccount ? t.notOwed : t.refund,
              refund > 0 && formatMoney(refund, job.currency),
            ],
          ]}
        />
        {hint && <p class="alert alert-info mt-3 mb-0">{hint}</p>}
        {job.chargeback === "opened" && (
          <p class="alert alert-warning mt-3 mb-0">{hints.chargeback}</p>
        )}
        {job.proposal && <TimeProposal job={job} proposal={job.proposal} party={party} />}
        <JobActions job={job} party={party} />
      </Card>
      {job.status === "completed" && <JobReviews job={job} party={party} />}
      <OrderHistory order={job} />
      <RelatedLinks job={job} party={party} />
    </>
  );
}

const Contact = ({
  contact: { name, email, phone },
  showsName,
}: {
  contact: NonNullable<Job["contact"]>;
  showsName: boolean;
}): VNode => (
  <div class="d-flex flex-column gap-1">
    {showsName && name}
    {phone && <a href={`tel:${phone}`}>{phone}</a>}
    {email && <a href={`mailto:${email}`}>{email}</a>}
  </div>
);

/** Shows links to the job's quote, ticket, payment and invoices. */
function RelatedLinks({ job, party }: { job: Job; party: Party }): VNode {
  const hasEnded = job.status === "completed" || job.status === "cancelled";
  return (
    <div class="d-flex flex-wrap column-gap-4 row-gap-2 mb-3">
      {party !== "manager" && <a href={`/app/quotes/${job.quoteId}`}>{t.toQuote}</a>}
      {job.ticketId &&
        (party !== "provider" || (!hasEnded && job.status !== "payment_pending")) && (
          <a href={`/app/tickets/${job.ticketId}`}>{terms.toTicket}</a>
        )}
      <PaymentLinks subjectId={job.quoteId} />
    </div>
  );
}

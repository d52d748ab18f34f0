import type { VNode } from "preact";
import type { Job } from "../../api/api.ts";
import { formatMoney } from "../../language/format.ts";
import { useIsPaid } from "../../payments/use-is-paid.ts";
import { t as paymentTexts } from "../../payments/words.ts";
import { Badge, Row, Rows, type Tone } from "../../ui/page.tsx";
import { toParty, usePlace } from "../hooks.ts";
import { dotted, span } from "../parts.tsx";
import { statuses } from "./words.ts";

const TONES: Readonly<Record<Job["status"], Tone>> = {
  payment_pending: "warning",
  booked: "info",
  in_progress: "info",
  delivered: "warning",
  changes_requested: "warning",
  completed: "success",
  disputed: "danger",
  cancelled: "secondary",
};

export const useIsJobPaid = ({ quoteId, status }: Job): boolean =>
  useIsPaid(quoteId, status === "payment_pending");

export function JobStatus({ of }: { of: Job }): VNode {
  return useIsJobPaid(of) ? (
    <Badge tone="info">{paymentTexts.paidUnconfirmed}</Badge>
  ) : (
    <Badge tone={TONES[of.status]}>{statuses[of.status]}</Badge>
  );
}

function JobRow({ of }: { of: Job }): VNode {
  const place = usePlace(of.buildingId);
  const party = toParty(of);
  return (
    <Row href={`/app/jobs/${of.id}`} title={of.title} aside={<JobStatus of={of} />}>
      <div>{span(of, place?.timeZone)}</div>
      {dotted(
        party === "provider" ? place?.name : of.providerName,
        formatMoney(of.amount, of.currency),
      )}
    </Row>
  );
}

export const JobRows = ({ of }: { of: readonly Job[] }): VNode => (
  <Rows>
    {of.map((one) => (
      <JobRow key={one.id} of={one} />
    ))}
  </Rows>
);

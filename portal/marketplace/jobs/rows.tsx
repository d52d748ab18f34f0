import type { VNode } from "preact";
import type { Job } from "../../api/api.ts";
import { formatMoney } from "../../language/format.ts";
import { useIsPaid } from "../../payments/use-is-paid.ts";
import { t as paymentTexts } from "../../payments/words.ts";
import { Badge, Row, Rows, type Tone } from "../../ui/page.tsx";
import { toParty, useBuildingById } from "../hooks.ts";
import { formatTimeRange, joinWithDots } from "../parts.tsx";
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

export function JobStatus({ job }: { job: Job }): VNode {
  return useIsJobPaid(job) ? (
    <Badge tone="info">{paymentTexts.paidUnconfirmed}</Badge>
  ) : (
    <Badge tone={TONES[job.status]}>{statuses[job.status]}</Badge>
  );
}

function JobRow({ job }: { job: Job }): VNode {
  const building = useBuildingById(job.buildingId);
  const party = toParty(job);
  return (
    <Row href={`/app/jobs/${job.id}`} title={job.title} aside={<JobStatus job={job} />}>
      <div>{formatTimeRange(job, building?.timeZone)}</div>
      {joinWithDots(
        party === "provider" ? building?.name : job.providerName,
        formatMoney(job.amount, job.currency),
      )}
    </Row>
  );
}

export const JobRows = ({ jobs }: { jobs: readonly Job[] }): VNode => (
  <Rows>
    {jobs.map((job) => (
      <JobRow key={job.id} job={job} />
    ))}
  </Rows>
);

/**
 * The problems that the health check reports. The report may be public, so a problem contains names, numbers and error
 * codes, but never an error's message. The only free text is an operator's reason for a pause.
 */

/**
 * The kind of each problem:
 * - `outage`: a server, a service or the relay is failing right now. Most outages are reported immediately, and often
 *   end within seconds.
 * - `stall`: the servers respond, but some work has made no progress for a while, or its progress can't be checked.
 * - `warning`: something needs attention, but the node's status stays `ready`.
 */
const PROBLEM_KINDS = {
  mongodb_unavailable: "outage",
  writes_unconfirmed: "outage",
  rabbitmq_unavailable: "outage",
  rabbitmq_blocked: "outage",
  no_service: "outage",
  no_relay: "outage",
  relay_stalled: "outage",
  stream_failing: "outage",
  events_refused: "outage",
  no_consumer: "stall",
  consumer_stalled: "stall",
  events_postponed: "stall",
  node_cut_off: "stall",
  jobs_unclaimed: "stall",
  jobs_failing: "stall",
  jobs_stalled: "stall",
  jobs_growing: "stall",
  schedule_overdue: "stall",
  queue_growing: "stall",
  outbox_growing: "stall",
  paused: "warning",
  jobs_waiting: "warning",
  events_unroutable: "warning",
  letters_parked: "warning",
  too_few_replicas: "warning",
  mongodb_member_down: "warning",
  schedule_failed: "warning",
  check_failed: "stall",
} as const;

export type ProblemCode = keyof typeof PROBLEM_KINDS;

export interface Problem {
  /** What kind of problem it is, such as `no_consumer`. Later releases may add codes. */
  code: ProblemCode;
  /** The queue, service, node or server that has the problem. Together with `code`, it identifies the problem. */
  subject: string;
  /** What is wrong, and why. It has no full stop, so that it can begin a longer sentence. */
  message: string;
  /** What an operator should do about the problem. */
  remedy: string;
}

/**
 * Returns whether a problem is an outage, a stall or a warning. An unknown code, which can come from a node with a
 * later release, is a warning. A failed check of the queues' replicas is only a warning too, because the problems that
 * it could have found are warnings.
 */
export const classify = ({
  code,
  subject,
}: Problem): (typeof PROBLEM_KINDS)[ProblemCode] =>
  code === "check_failed" && subject === "replicas"
    ? "warning"
    : (PROBLEM_KINDS[code] ?? "warning");

export const toProblemKey = ({ code, subject }: Problem): string => `${code} ${subject}`;

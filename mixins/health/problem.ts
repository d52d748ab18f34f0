/** What health reports. Anybody may read it, so it has names, numbers and error codes, but never the text of an error. Only a pause quotes its operator. */

/**
 * - `outage`: a server, a service or the relay fails now. It is reported at once, and often ends by itself within seconds.
 * - `stall`: work has not moved for a while, or nobody can tell, although the servers answer.
 * - `warning`: work moves, so the status stays `ready`.
 */
const KINDS = {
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

export type ProblemCode = keyof typeof KINDS;

export interface Problem {
  /** Later releases may add codes. */
  code: ProblemCode;
  /** The queue, service, node or server. Together with `code`, it identifies the problem. */
  subject: string;
  /** What does not move, and why. It has no full stop, so that it can begin a longer sentence. */
  message: string;
  remedy: string;
}

/** The relay may run a later release, which knows more codes. The check of the replicas can only miss a warning. */
export const classify = ({ code, subject }: Problem): (typeof KINDS)[ProblemCode] =>
  code === "check_failed" && subject === "replicas"
    ? "warning"
    : (KINDS[code] ?? "warning");

export const toProblemKey = ({ code, subject }: Problem): string => `${code} ${subject}`;

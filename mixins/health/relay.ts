/** Detects that the active relay publishes nothing, or publishes more slowly than events are committed. */
import type { TermSnapshot } from "../relay/relay.ts";
import type { ProblemCode } from "./problem.ts";
import {
  type Finding,
  GROWTH_GRACE_PERIODS,
  type Symptom,
  type Trend,
} from "./symptom-tracker.ts";

const STALL_AFTER_MS = 15_000;

export function findRelaySymptoms(
  { backlog, streamFault, oldestWaitingSeconds: seconds }: TermSnapshot,
  trend: Trend,
  leaseMs: number,
): Finding[] {
  const findings: Finding[] = [];
  const add = (code: ProblemCode, rest: Omit<Symptom, "code" | "subject">): number =>
    findings.push({ code, subject: "relay", ...rest });
  if (streamFault) add("stream_failing", { ...streamFault, gracePeriods: 0 });
  if (backlog.isEmpty === undefined)
    findings.push({ uncheckedCodes: ["relay_stalled", "outbox_growing"] });
  if (backlog.isEmpty === false)
    add("relay_stalled", {
      progressMarker: String(backlog.outcomeCount),
      gracePeriods: STALL_AFTER_MS / leaseMs,
      message: `The relay publishes nothing, and the oldest event has waited for ${seconds} s`,
      remedy:
        "check RabbitMQ's alarms and members (rabbitmq-diagnostics cluster_status), and see the relay's log",
    });
  if (trend === "growing")
    add("outbox_growing", {
      gracePeriods: GROWTH_GRACE_PERIODS,
      message: `The relay keeps falling behind: the oldest event has waited in its outbox for ${seconds} s`,
      remedy:
        "see the relay's log: either RabbitMQ confirms too slowly, or a service's database takes no writes",
    });
  return findings;
}

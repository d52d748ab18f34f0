/** Compares what RabbitMQ says about a service's queue with what its nodes report. */
import type { QueueDepth } from "../amqp/queue-depths.ts";
import type { NodeReport } from "../installation/reports.ts";
import type { ConsumerReport } from "../util/process/activity.ts";
import type { ProblemCode } from "./problem.ts";
import { type Finding, GROWTH_PATIENCE, PATIENCE, type Symptom } from "./watch.ts";

export interface QueueState extends QueueDepth {
  service: string;
  isGrowing: boolean;
  /** A node runs the service without reporting, and may be the one that gets the events. */
  hasSilentNode?: boolean;
}

type Reported = ConsumerReport & { node: string };

export const QUEUE_CODES: readonly ProblemCode[] = [
  "no_consumer",
  "consumer_stalled",
  "events_postponed",
  "queue_growing",
  "letters_parked",
];

const PAUSED = "its database takes no writes";
const RESTORE_WRITES =
  "make the service's database writable; the node's log has the error";
const CHECK_BROKER =
  "check that the queue has a leader, and that its nodes reach a member of RabbitMQ's majority (rabbitmq-diagnostics cluster_status)";

export function findQueueSymptoms(
  queue: QueueState,
  reports: readonly NodeReport[],
  leaseMs: number,
): Finding[] {
  const nodes = reports.flatMap(({ node, workers }) =>
    workers.flatMap((one) =>
      "consumer" in one && one.consumer === queue.service ? { ...one, node } : [],
    ),
  );
  const postponed = findPostponed(queue, nodes, leaseMs);
  // RabbitMQ also reports no consumer and no message if the queue has no leader, so that proves nothing.
  if (!queue.consumers)
    return [
      { unknown: QUEUE_CODES, subject: queue.name },
      ...postponed,
      ...(queue.messages || nodes.length > 0 ? [describeUnconsumed(queue, nodes)] : []),
    ];
  return [
    ...postponed,
    ...findStalled(queue, nodes),
    ...(queue.isGrowing ? [describeGrowth(queue)] : []),
  ];
}

function describeUnconsumed(
  { name, service, messages }: QueueState,
  nodes: readonly Reported[],
): Symptom {
  const [cause, remedy] =
    nodes.length === 0
      ? [
          `no node runs ${service}`,
          `start ${service}, or retire it if it is gone for good`,
        ]
      : nodes.some(({ isPaused }) => isPaused)
        ? [PAUSED, RESTORE_WRITES]
        : [`${service} is not subscribed, or the queue has no leader`, CHECK_BROKER];
  const holds = messages ? `holds ${countEvents(messages)} and has` : "has";
  const message = `${name} ${holds} no consumer, because ${cause}`;
  // The report of a node that has ended still counts for a while.
  const patience = messages ? PATIENCE : 2 * PATIENCE;
  return { code: "no_consumer", subject: name, patience, message, remedy };
}

/** Of nodes that do not report, only the growth of their queues is noticed. */
function findStalled(
  { name, service, messages, hasSilentNode }: QueueState,
  nodes: readonly Reported[],
): Symptom[] {
  const stalled = { code: "consumer_stalled", subject: name } as const;
  const holding = nodes.filter(({ holdsForMs }) => holdsForMs > 0);
  if (holding.length > 0)
    return holding.map(({ node, results, isWithinLimits, isPaused }) => ({
      ...stalled,
      source: node,
      marker: String(results),
      patience: isWithinLimits ? Infinity : PATIENCE,
      message: `${service} on ${node} holds events and finishes none, because ${isPaused ? PAUSED : "MongoDB or RabbitMQ does not confirm their results"}`,
      remedy: isPaused
        ? RESTORE_WRITES
        : "see the node's log; if it is stopped, its events return to the queue",
    }));
  if (!messages || nodes.length === 0 || hasSilentNode) return [];
  return [
    {
      ...stalled,
      marker: String(nodes.reduce((sum, { results }) => sum + results, 0)),
      message: `${name} holds ${countEvents(messages)}, but RabbitMQ delivers none to the nodes of ${service}`,
      remedy: `look for a foreign consumer (rabbitmqctl list_consumers), and ${CHECK_BROKER}`,
    },
  ];
}

const findPostponed = (
  { name, service }: QueueState,
  nodes: readonly Reported[],
  leaseMs: number,
): Symptom[] =>
  nodes.flatMap(({ postponed }) =>
    postponed && postponed.forMs >= PATIENCE * leaseMs
      ? {
          // The node has measured the time. It reports for a while after the end, which must not count.
          patience: 0,
          code: "events_postponed",
          subject: name,
          message: `Events of ${service} keep waiting for something that is unavailable (${postponed.code})`,
          remedy:
            "restore what the node's log names; the events then continue by themselves",
        }
      : [],
  );

const describeGrowth = ({ name, service, messages }: QueueState): Symptom => ({
  code: "queue_growing",
  subject: name,
  patience: GROWTH_PATIENCE,
  message: `${name} holds ${countEvents(messages)} and keeps growing, because they arrive faster than ${service} handles them`,
  remedy: `run ${service} on more nodes, or find what makes its handlers slow`,
});

export const findParked = ({ name, messages }: QueueDepth): Symptom[] =>
  messages
    ? [
        {
          code: "letters_parked",
          subject: name,
          patience: 0,
          message: `${name} holds ${countEvents(messages)} that could not be archived as dead letters`,
          remedy:
            "make the service's database writable, then move them to the queue that their x-death header names",
        },
      ]
    : [];

const countEvents = (count: number | null): string =>
  count === 1 ? "1 event" : `${count} events`;

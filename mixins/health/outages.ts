/**
 * Turns the states of the servers, the services and the relay into problems with a message and a remedy. If a server
 * has an outage, the outages that follow from it are left out.
 */
import { classify, type Problem } from "./problem.ts";

export type DependencyState = "up" | "down" | "blocked" | "stalled" | "unused";

export interface Dependencies {
  /** The state is `stalled` if MongoDB has a primary, but confirms no writes. */
  mongodb: { state: DependencyState };
  /**
   * The state is `stalled` if the node is connected, but a request has had no reply for some seconds. It is `unused` if
   * the option `amqpUrl` is false.
   */
  rabbitmq: { state: DependencyState };
  /**
   * The state is `stalled` if a relay is active, but its change stream is failing, or if it has published nothing for a
   * while although events are waiting.
   */
  relay: {
    state: DependencyState;
    holder: string | null;
    oldestWaitingSeconds: number | null;
    /** The routing keys of the events that RabbitMQ currently rejects, for example because a queue is full. */
    refusedKeys?: string[];
    /** Why the relay's change stream is failing, and what to do about it. */
    streamFault?: string;
  };
  services: Record<string, { state: DependencyState }>;
}

/**
 * Returns the current outages, followed by `storedProblems`. If MongoDB or RabbitMQ has an outage, the other outages
 * are left out, because they follow from it.
 * @param storedProblems the problems that the relay's checks have found, and one problem for each consumer or job type
 * that an operator has paused
 */
export function listProblems(
  dependencies: Dependencies,
  storedProblems: readonly Problem[],
): Problem[] {
  const { mongodb, rabbitmq, relay, services } = dependencies;
  const serverProblems = [
    MONGODB_PROBLEMS[mongodb.state],
    RABBITMQ_PROBLEMS[rabbitmq.state],
  ].filter((problem) => problem !== undefined);
  return serverProblems.length > 0
    ? [
        ...serverProblems,
        ...storedProblems.filter((problem) => classify(problem) !== "outage"),
      ]
    : [...findMissingServices(services), ...findRelayOutages(relay), ...storedProblems];
}

const findMissingServices = (services: Dependencies["services"]): Problem[] =>
  Object.entries(services)
    .filter(([, { state }]) => state !== "up")
    .map(([subject]) => ({
      code: "no_service",
      subject,
      message: `The service ${subject} runs on no node that this one hears of`,
      remedy: "start a node with it; if there is one, see its log and its transporter",
    }));

const MONGODB_PROBLEMS: Partial<Record<DependencyState, Problem>> = {
  down: {
    code: "mongodb_unavailable",
    subject: "mongodb",
    message: "MongoDB has no primary that answers this node",
    remedy: "start MongoDB, or restore the network to a majority of its members",
  },
  stalled: {
    code: "writes_unconfirmed",
    subject: "mongodb",
    message: "MongoDB answers, but no majority of its members confirms a write",
    remedy:
      "bring back the members that hold data (rs.status()), since an arbiter confirms nothing; if all run, check their disks and their load",
  },
};

const RABBITMQ_PROBLEMS: Partial<Record<DependencyState, Problem>> = {
  down: {
    code: "rabbitmq_unavailable",
    subject: "rabbitmq",
    message: "This node is not connected to RabbitMQ",
    remedy: "start RabbitMQ, or restore the network to it; the node's log has the error",
  },
  stalled: {
    code: "rabbitmq_unavailable",
    subject: "rabbitmq",
    message: "RabbitMQ leaves the requests of this node unanswered",
    remedy:
      "check that a majority of its members run and reach each other (rabbitmq-diagnostics cluster_status)",
  },
  blocked: {
    code: "rabbitmq_blocked",
    subject: "rabbitmq",
    message: "RabbitMQ takes no events, because it is short of memory or disk space",
    remedy: "free what rabbitmq-diagnostics alarms names",
  },
};

function findRelayOutages(relay: Dependencies["relay"]): Problem[] {
  const { state, refusedKeys } = relay;
  const problems: Problem[] = [];
  const add = (code: Problem["code"], message: string, remedy: string): number =>
    problems.push({ code, subject: "relay", message, remedy });
  if (state === "down")
    add(
      "no_relay",
      "No relay is active, so events stay in their outboxes",
      "start a node that runs the relay and reaches RabbitMQ",
    );
  if (refusedKeys)
    add(
      "events_refused",
      `RabbitMQ refuses ${refusedKeys.join(", ")}, because a queue that receives it is full or has no leader`,
      "empty that queue, raise its limit, or start the brokers that hold it (rabbitmqctl list_queues name messages state)",
    );
  return problems;
}

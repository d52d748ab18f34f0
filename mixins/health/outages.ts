/** Puts the state of the servers, the services and the relay into words. Only the first cause is named, not what follows from it. */
import { classify, type Problem } from "./problem.ts";

export type DependencyState = "up" | "down" | "blocked" | "stalled" | "unused";

export interface Dependencies {
  /** `stalled`: it has a primary, but confirms no write. */
  mongodb: { state: DependencyState };
  /** `stalled`: connected, but a request has had no reply for some seconds. `unused`: `amqpUrl` is false. */
  rabbitmq: { state: DependencyState };
  /** `stalled`: a relay holds the lease, but its change stream fails, or rows wait and nothing was published for a while. */
  relay: {
    state: DependencyState;
    holder: string | null;
    oldestWaitingSeconds: number | null;
    /** Set while a full queue refuses events with these routing keys. */
    refusedKeys?: string[];
    /** Why the change stream does not work, with the remedy. */
    streamFault?: string;
  };
  services: Record<string, { state: DependencyState }>;
}

/** @param found by the relay */
export function listProblems(
  dependencies: Dependencies,
  found: readonly Problem[],
): Problem[] {
  const { mongodb, rabbitmq, relay, services } = dependencies;
  const servers = [MONGODB[mongodb.state], RABBITMQ[rabbitmq.state]].filter(
    (one) => one !== undefined,
  );
  return servers.length > 0
    ? [...servers, ...found.filter((one) => classify(one) !== "outage")]
    : [...findMissing(services), ...findRelayOutages(relay), ...found];
}

const findMissing = (services: Dependencies["services"]): Problem[] =>
  Object.entries(services)
    .filter(([, { state }]) => state !== "up")
    .map(([subject]) => ({
      code: "no_service",
      subject,
      message: `The service ${subject} runs on no node that this one hears of`,
      remedy: "start a node with it; if there is one, see its log and its transporter",
    }));

const MONGODB: Partial<Record<DependencyState, Problem>> = {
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

const RABBITMQ: Partial<Record<DependencyState, Problem>> = {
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

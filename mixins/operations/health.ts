/** Whether a node can serve requests, and whether their events are delivered. */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import type { Backbone } from "../backbone.ts";
import { nameOf } from "../contracts/schema/checked-action.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { LEASE_ID, type LeaseDoc } from "../relay/lease-rules.ts";
import { SetupError } from "../util/errors/setup-error.ts";

const PROBE_MS = 1_000;

export type DependencyState = "up" | "down" | "blocked" | "stalled" | "unused";

export interface Health {
  /**
   * `degraded`: requests are served and events stored, but not delivered at the moment (RabbitMQ unavailable, no relay,
   * or a stalled one). `unavailable`: requests can't be served.
   */
  status: "ready" | "degraded" | "unavailable" | "stopping";
  dependencies: {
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
  };
}

/** Answers within 1.5 s, also during an outage. @param stopping the node takes no more requests */
export async function checkHealth(
  broker: ServiceBroker,
  stopping = false,
): Promise<Health> {
  const { backbone } = broker;
  if (!backbone)
    throw new SetupError(
      "checkHealth() needs a broker with a backbone",
      "add backbone() to its middlewares, or call operations.health",
    );
  const [mongodb, relay] = await Promise.all([
    mongoState(backbone),
    relayState(backbone),
  ]);
  const dependencies: Health["dependencies"] = {
    mongodb: { state: mongodb },
    rabbitmq: { state: rabbitState(backbone) },
    relay,
    services: serviceStates(broker),
  };
  const status = verdict(dependencies, stopping);
  // This node does not depend on them, so they do not decide its status.
  dependencies.services = { ...recordedStates(backbone), ...dependencies.services };
  return { status, dependencies };
}

/** The consumers in the record that this node has no contract for, such as those of a later release. */
function recordedStates({
  record,
  registry,
}: Backbone): Health["dependencies"]["services"] {
  const others = record.releases.filter(
    ({ service, handles }) => handles && !registry.contract(service),
  );
  const isUp = (name: string): boolean =>
    others.some(({ service, isRunning }) => service === name && isRunning);
  return Object.fromEntries(
    others.map(({ service }) => [service, { state: isUp(service) ? "up" : "down" }]),
  );
}

function verdict(
  { mongodb, rabbitmq, relay, services }: Health["dependencies"],
  stopping: boolean,
): Health["status"] {
  if (stopping) return "stopping";
  if (
    mongodb.state !== "up" ||
    Object.values(services).some(({ state }) => state !== "up")
  )
    return "unavailable";
  return ["up", "unused"].includes(rabbitmq.state) && relay.state === "up"
    ? "ready"
    : "degraded";
}

async function mongoState({ client }: Backbone): Promise<DependencyState> {
  return within(
    client
      .db("admin")
      .command({ ping: 1 }, { timeoutMS: PROBE_MS })
      .then(() => "up" as const),
    "down",
  );
}

function rabbitState({ connection, consuming, settings }: Backbone): DependencyState {
  if (!settings.hasAmqp) return "unused";
  if (!connection.connected || !consuming.connected) return "down";
  if (connection.blocked) return "blocked";
  return connection.stalled || consuming.stalled ? "stalled" : "up";
}

/** The holder of the relay's lease by MongoDB's clock, with its state at the last renewal. */
async function relayState(backbone: Backbone): Promise<Health["dependencies"]["relay"]> {
  const leases = ownCollection<LeaseDoc>(backbone.database("relay"), "leases");
  const held = leases.findOne(
    { _id: LEASE_ID, $expr: { $gt: ["$expiresAt", "$$NOW"] } },
    { projection: { holder: 1, report: 1 }, timeoutMS: PROBE_MS },
  );
  const lease = await within(held, null);
  if (!lease?.holder) return { state: "down", holder: null, oldestWaitingSeconds: null };
  const { holder, report } = lease;
  return {
    state: report?.stalled || report?.streamFault ? "stalled" : "up",
    holder,
    oldestWaitingSeconds: report?.oldestWaitingSeconds ?? null,
    ...(report?.streamFault && { streamFault: report.streamFault }),
    ...(report?.refusedKeys?.length ? { refusedKeys: report.refusedKeys } : {}),
  };
}

/** Every check has its own deadline, and its failure is a result. */
const within = <T>(probe: Promise<T>, otherwise: T): Promise<T> =>
  Promise.race([
    probe.catch(() => otherwise),
    delay(PROBE_MS * 1.5, otherwise, { ref: false }),
  ]);

/** Whether each service in the contracts is available on any node. */
function serviceStates(
  broker: ServiceBroker,
): Record<string, { state: DependencyState }> {
  const present = new Set(
    broker.registry.getServiceList({ onlyAvailable: true }).map(nameOf),
  );
  return Object.fromEntries(
    broker.backbone.registry.contracts.map(({ service }) => [
      service,
      { state: present.has(service) ? ("up" as const) : ("down" as const) },
    ]),
  );
}

/** Liveness and readiness checks. */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import type { Backbone } from "#backbone";
import { LEASE_ID, type LeaseDoc } from "#backbone/operations";

const PROBE_MS = 1_000;

export type DependencyState = "up" | "down" | "blocked" | "stalled";

export interface Readiness {
  /**
   * `degraded`: requests are served and events stored, but not delivered at the moment (RabbitMQ unavailable, no relay,
   * or a stalled one). `unavailable`: requests can't be served.
   */
  status: "ready" | "degraded" | "unavailable" | "stopping";
  dependencies: {
    mongodb: { state: DependencyState };
    /** `stalled`: connected, but a request has had no reply for some seconds. */
    rabbitmq: { state: DependencyState };
    /** `stalled`: a relay holds the lease and rows are waiting, but nothing was published for a while. */
    relay: {
      state: DependencyState;
      holder: string | null;
      oldestWaitingSeconds: number | null;
      /** Set while a full queue refuses events with these routing keys. */
      refusedKeys?: string[];
    };
    services: Record<string, { state: DependencyState }>;
  };
}

export async function readiness(
  broker: ServiceBroker,
  stopping: boolean,
): Promise<Readiness> {
  const { backbone } = broker;
  const [mongodb, relay] = await Promise.all([
    mongoState(backbone),
    relayState(backbone),
  ]);
  const dependencies: Readiness["dependencies"] = {
    mongodb: { state: mongodb },
    rabbitmq: { state: rabbitState(backbone) },
    relay,
    services: serviceStates(broker),
  };
  const status = verdict(dependencies, stopping);
  // This gateway has no routes to them, so they do not decide its status.
  dependencies.services = { ...recordedStates(backbone), ...dependencies.services };
  return { status, dependencies };
}

/** The consumers in the record that this node has no contract for, such as those of a later release. */
function recordedStates({
  record,
  registry,
}: Backbone): Readiness["dependencies"]["services"] {
  const others = record.releases.filter(
    ({ service, handles }) => handles && !registry.contract(service),
  );
  const isUp = (name: string): boolean =>
    others.some(({ service, isRunning }) => service === name && isRunning);
  return Object.fromEntries(
    others.map(({ service }) => [service, { state: isUp(service) ? "up" : "down" }]),
  );
}

export function verdict(
  { mongodb, rabbitmq, relay, services }: Readiness["dependencies"],
  stopping: boolean,
): Readiness["status"] {
  if (stopping) return "stopping";
  if (
    mongodb.state !== "up" ||
    Object.values(services).some(({ state }) => state !== "up")
  )
    return "unavailable";
  return rabbitmq.state === "up" && relay.state === "up" ? "ready" : "degraded";
}

/** 503 removes this node from the load balancer, so it is used only if the node can't serve requests. */
export const statusOf = ({ status }: Readiness): 200 | 503 =>
  status === "ready" || status === "degraded" ? 200 : 503;

async function mongoState({ client }: Backbone): Promise<DependencyState> {
  return within(
    client
      .db("admin")
      .command({ ping: 1 }, { timeoutMS: PROBE_MS })
      .then(() => "up" as const),
    "down",
  );
}

function rabbitState({ connection, consuming }: Backbone): DependencyState {
  if (!connection.connected || !consuming.connected) return "down";
  if (connection.blocked) return "blocked";
  return connection.stalled || consuming.stalled ? "stalled" : "up";
}

/** The holder of the relay's lease by MongoDB's clock, with its state at the last renewal. */
async function relayState(
  backbone: Backbone,
): Promise<Readiness["dependencies"]["relay"]> {
  const leases = backbone.database("relay").collection<LeaseDoc>("leases");
  const held = leases.findOne(
    { _id: LEASE_ID, $expr: { $gt: ["$expiresAt", "$$NOW"] } },
    { projection: { holder: 1, report: 1 }, timeoutMS: PROBE_MS },
  );
  const lease = await within(held, null);
  if (!lease?.holder) return { state: "down", holder: null, oldestWaitingSeconds: null };
  const { holder, report } = lease;
  return {
    state: report?.stalled ? "stalled" : "up",
    holder,
    oldestWaitingSeconds: report?.oldestWaitingSeconds ?? null,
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
    broker.registry
      .getServiceList({ onlyAvailable: true })
      .map((service: { name: string }) => service.name),
  );
  return Object.fromEntries(
    broker.backbone.registry.contracts.map(({ service }) => [
      service,
      { state: present.has(service) ? ("up" as const) : ("down" as const) },
    ]),
  );
}

/**
 * The health check, which tells whether this node can serve requests, and whether events and jobs are making progress.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import type { Backbone } from "../backbone.ts";
import { normalizeServiceName } from "../base/contracts/schema/checked-action.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { describePause, type PauseDoc } from "../installation/pauses.ts";
import { LEASE_ID } from "../relay/lease-rules.ts";
import { CURRENT_PROBLEMS, type LeaseWithProblems } from "./monitor.ts";
import { type Dependencies, type DependencyState, listProblems } from "./outages.ts";
import { classify, type Problem, toProblemKey } from "./problem.ts";

const CHECK_TIMEOUT_MS = 1_500;

export interface Health {
  /**
   * - `ready`: transactions commit, and events and jobs are moving. There may be warnings.
   * - `degraded`: transactions commit, but a service is down, or some events or jobs are not moving.
   * - `unavailable`: this node can't store anything, or the services that the contracts declare are not running.
   * - `stopping`: the caller has said that the node is shutting down.
   */
  status: "ready" | "degraded" | "unavailable" | "stopping";
  /** The current problems. Each says what is wrong and what to do about it. */
  problems: Problem[];
  dependencies: Dependencies;
}

/**
 * Returns the node's health. It returns within 1.5 seconds, even during an outage.
 * @param stopping pass true while the node is shutting down, to get the status `stopping`
 */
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
  const deadline = delay(CHECK_TIMEOUT_MS, undefined, { ref: false });
  const withinDeadline = <T>(probe: Promise<T>): Promise<T | undefined> =>
    Promise.race([probe.catch(() => undefined), deadline]);
  const { client, reports, pauses } = backbone;
  const [pingReply, lease, activePauses = []] = await Promise.all([
    withinDeadline(client.db("admin").command({ ping: 1 })),
    withinDeadline(readLease(backbone)),
    withinDeadline(pauses.refresh()),
  ]);
  // Test whether MongoDB confirms writes, by writing this node's status report. Skip the test if a relay holds its
  // lease (a lock that expires within seconds), because its recent renewal proves that writes work.
  if (!lease) await withinDeadline(reports.beat());
  const isStalled =
    !lease && reports.isUnconfirmed && (pingReply || reports.isPrimaryAlive);
  const dependencies: Dependencies = {
    mongodb: { state: isStalled ? "stalled" : pingReply ? "up" : "down" },
    rabbitmq: { state: readRabbitState(backbone) },
    relay: toRelayState(lease),
    services: readServiceStates(broker),
  };
  const pauseProblems = activePauses.map((pause) => toProblem(backbone, pause));
  // Drop the relay's stored problems about a queue or job type that an operator has paused, because no progress is
  // expected there. The relay may have found them before the pause.
  const relayProblems = (lease?.problems ?? []).filter(
    ({ subject }) => !pauseProblems.some((problem) => problem.subject === subject),
  );
  const problems = listProblems(dependencies, [...relayProblems, ...pauseProblems]);
  const status = stopping ? "stopping" : decideStatus(broker, dependencies, problems);
  // Add the services without a contract only after deciding the status, because this node doesn't depend on them.
  dependencies.services = {
    ...listUndeclaredServices(backbone),
    ...dependencies.services,
  };
  return { status, problems, dependencies };
}

const toProblem = ({ settings }: Backbone, pause: PauseDoc): Problem => ({
  code: "paused",
  subject: pause.kind
    ? `${pause.service}/${pause.kind}`
    : settings.queues.main(pause.service),
  message: describePause(pause),
  remedy: "resume it when its reason is gone; until then, its work waits",
});

/**
 * Registers a function that runs the health check to update the metric `health.problems`. A problem's value is 1 while
 * it lasts, and 0 afterwards.
 */
export function sampleProblems(broker: ServiceBroker): void {
  const { metrics } = broker.backbone;
  const seenProblems = new Map<string, Problem>();
  metrics.sampleForReaders(async () => {
    const { problems } = await checkHealth(broker);
    for (const problem of problems) seenProblems.set(toProblemKey(problem), problem);
    for (const problem of seenProblems.values()) {
      const { code, subject } = problem;
      const labels = { kind: classify(problem), code, subject };
      metrics.set("health.problems", problems.includes(problem) ? 1 : 0, labels);
    }
  });
}

/**
 * Returns the state (up or down) of each consuming service that is registered in MongoDB, but has no contract on this
 * node. An example is a service that a later release has added.
 */
function listUndeclaredServices({
  record,
  registry,
}: Backbone): Dependencies["services"] {
  const undeclaredReleases = record.releases.filter(
    ({ service, handles }) => handles && !registry.contract(service),
  );
  const isUp = (name: string): boolean =>
    undeclaredReleases.some(({ service, isRunning }) => service === name && isRunning);
  return Object.fromEntries(
    undeclaredReleases.map(({ service }) => [
      service,
      { state: isUp(service) ? "up" : "down" },
    ]),
  );
}

function decideStatus(
  { started }: ServiceBroker,
  { mongodb, relay, services }: Dependencies,
  problems: readonly Problem[],
): Health["status"] {
  const names = Object.keys(services).filter((name) => name !== "relay");
  const downServices = names.filter((name) => services[name]?.state !== "up");
  // While the node is starting, one missing service is enough for `unavailable`, because the node may be about to start
  // that service itself.
  const lacksServices =
    downServices.length > 0 && (downServices.length === names.length || !started);
  if (mongodb.state !== "up" || lacksServices) return "unavailable";
  const hasOnlyWarnings = problems.every((problem) => classify(problem) === "warning");
  return hasOnlyWarnings && relay.state === "up" ? "ready" : "degraded";
}

function readRabbitState({ connection, consuming, settings }: Backbone): DependencyState {
  if (!settings.hasAmqp) return "unused";
  if (!connection.connected || !consuming.connected) return "down";
  if (connection.blocked) return "blocked";
  return connection.stalled || consuming.stalled ? "stalled" : "up";
}

/**
 * Reads the relay's lease, the lock that the active relay holds. Returns null if there is none, or if it has expired
 * according to MongoDB's clock.
 */
const readLease = (backbone: Backbone): Promise<LeaseWithProblems | null> =>
  libraryCollection<LeaseWithProblems>(backbone.database("relay"), "leases").findOne(
    { _id: LEASE_ID, $expr: { $gt: ["$expiresAt", "$$NOW"] } },
    { projection: { holder: 1, report: 1, ...CURRENT_PROBLEMS } },
  );

function toRelayState(
  lease: LeaseWithProblems | null | undefined,
): Dependencies["relay"] {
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

/** Returns for each service in the contracts whether any node runs it. */
function readServiceStates(
  broker: ServiceBroker,
): Record<string, { state: DependencyState }> {
  const availableServices = new Set(
    broker.registry.getServiceList({ onlyAvailable: true }).map(normalizeServiceName),
  );
  return Object.fromEntries(
    broker.backbone.registry.contracts.map(({ service }) => [
      service,
      { state: availableServices.has(service) ? ("up" as const) : ("down" as const) },
    ]),
  );
}

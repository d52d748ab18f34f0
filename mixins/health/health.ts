/** Whether a node can serve requests, and whether the work of the installation moves. */
import { setTimeout as delay } from "node:timers/promises";
import type { ServiceBroker } from "moleculer";
import type { Backbone } from "../backbone.ts";
import { normalizeServiceName } from "../contracts/schema/checked-action.ts";
import { describePause, type PauseDoc } from "../installation/pauses.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { LEASE_ID } from "../relay/lease-rules.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import { CURRENT_PROBLEMS, type LeaseWithProblems } from "./monitor.ts";
import { type Dependencies, type DependencyState, listProblems } from "./outages.ts";
import { classify, type Problem, toProblemKey } from "./problem.ts";

const ANSWER_MS = 1_500;

export interface Health {
  /**
   * `degraded`: requests are served and events stored, but a service is away or some work does not move. `unavailable`:
   * nothing can be stored, or this node has no service to offer.
   */
  status: "ready" | "degraded" | "unavailable" | "stopping";
  /** Each with its cause and its remedy. */
  problems: Problem[];
  dependencies: Dependencies;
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
  const deadline = delay(ANSWER_MS, undefined, { ref: false });
  const within = <T>(probe: Promise<T>): Promise<T | undefined> =>
    Promise.race([probe.catch(() => undefined), deadline]);
  const { client, reports, pauses } = backbone;
  const [pong, lease, inForce = []] = await Promise.all([
    within(client.db("admin").command({ ping: 1 })),
    within(readLease(backbone)),
    within(pauses.refresh()),
  ]);
  // A lease that is held proves that a majority has just confirmed a write.
  if (!lease) await within(reports.beat());
  const isStalled = !lease && reports.isUnconfirmed && (pong || reports.isPrimaryAlive);
  const dependencies: Dependencies = {
    mongodb: { state: isStalled ? "stalled" : pong ? "up" : "down" },
    rabbitmq: { state: rabbitState(backbone) },
    relay: toRelayState(lease),
    services: serviceStates(broker),
  };
  const paused = inForce.map((pause) => toProblem(backbone, pause));
  // The relay may not have looked since, or may be of a release that knows no pauses.
  const found = (lease?.problems ?? []).filter(
    ({ subject }) => !paused.some((one) => one.subject === subject),
  );
  const problems = listProblems(dependencies, [...found, ...paused]);
  const status = stopping ? "stopping" : verdict(broker, dependencies, problems);
  // This node does not depend on them, so they do not decide its status.
  dependencies.services = { ...recordedStates(backbone), ...dependencies.services };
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

/** Keeps the metric of the problems up to date, for as long as the broker exists. */
export function sampleProblems(broker: ServiceBroker): void {
  const { metrics } = broker.backbone;
  const known = new Map<string, Problem>();
  metrics.sampleForReaders(async () => {
    const { problems } = await checkHealth(broker);
    for (const problem of problems) known.set(toProblemKey(problem), problem);
    for (const problem of known.values()) {
      const { code, subject } = problem;
      const labels = { kind: classify(problem), code, subject };
      metrics.set("health.problems", problems.includes(problem) ? 1 : 0, labels);
    }
  });
}

/** The consumers in the record that this node has no contract for, such as those of a later release. */
function recordedStates({ record, registry }: Backbone): Dependencies["services"] {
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
  { started }: ServiceBroker,
  { mongodb, relay, services }: Dependencies,
  problems: readonly Problem[],
): Health["status"] {
  const names = Object.keys(services).filter((name) => name !== "relay");
  const away = names.filter((name) => services[name]?.state !== "up");
  // A node that is still starting may be about to run the missing ones itself.
  const offersNothing = away.length > 0 && (away.length === names.length || !started);
  if (mongodb.state !== "up" || offersNothing) return "unavailable";
  const hasOnlyWarnings = problems.every((one) => classify(one) === "warning");
  return hasOnlyWarnings && relay.state === "up" ? "ready" : "degraded";
}

function rabbitState({ connection, consuming, settings }: Backbone): DependencyState {
  if (!settings.hasAmqp) return "unused";
  if (!connection.connected || !consuming.connected) return "down";
  if (connection.blocked) return "blocked";
  return connection.stalled || consuming.stalled ? "stalled" : "up";
}

/** The relay's lease, if it is held by MongoDB's clock. */
const readLease = (backbone: Backbone): Promise<LeaseWithProblems | null> =>
  ownCollection<LeaseWithProblems>(backbone.database("relay"), "leases").findOne(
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

/** Whether each service in the contracts is available on any node. */
function serviceStates(
  broker: ServiceBroker,
): Record<string, { state: DependencyState }> {
  const present = new Set(
    broker.registry.getServiceList({ onlyAvailable: true }).map(normalizeServiceName),
  );
  return Object.fromEntries(
    broker.backbone.registry.contracts.map(({ service }) => [
      service,
      { state: present.has(service) ? ("up" as const) : ("down" as const) },
    ]),
  );
}

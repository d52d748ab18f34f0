/**
 * Reads and interprets `/health/ready`. The gateway reports the health of the whole cluster there, and each node
 * reports its own.
 */
import { setTimeout as delay } from "node:timers/promises";
import { classify, type Health, type Problem } from "#backbone/operations";
import { commandLine } from "../installation/command-line.ts";
import { StartError, warnOnce } from "../terminal/say.ts";

export const READY_TIMEOUT_MS = 180_000;
const POLL_INTERVAL_MS = 200;
const REQUEST_TIMEOUT_MS = 30_000;
/**
 * How long the cluster may be degraded during a start before a warning is printed. A short delay is normal after a
 * crash, because the new relay (the outbox publisher) must wait for the lock of the crashed relay to expire.
 */
const DEGRADED_WARNING_DELAY_MS = 15_000;

/** Returns the gateway's health report, or undefined if the gateway does not respond with one. */
export async function fetchReadiness(url: string): Promise<Health | undefined> {
  try {
    const response = await fetch(`${url}/health/ready`, {
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    });
    const readiness = (await response.json()) as Health;
    return readiness.dependencies && readiness;
  } catch {
    return undefined;
  }
}

/** The URLs at which a machine's health can be checked. */
export interface HealthUrls {
  /** The URL of the machine's gateway, or undefined if the machine runs no gateway. */
  url: string | undefined;
  /**
   * The URLs of the metrics ports of the machine's nodes. They are set only if the machine runs a subset of the
   * services.
   */
  nodeUrls?: readonly string[] | undefined;
}

export const NODE_NOT_READY = "a node has not joined the cluster";

export async function areNodesReady(urls: readonly string[] = []): Promise<boolean> {
  const isReady = (url: string): Promise<boolean> =>
    fetch(`${url}/health/ready`, {
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    }).then(
      ({ ok }) => ok,
      () => false,
    );
  return urls.length > 0 && (await Promise.all(urls.map(isReady))).every(Boolean);
}

export const isOutage = (problem: Problem): boolean => classify(problem) === "outage";

/**
 * Returns whether the cluster can serve all requests, which means that MongoDB accepts writes and every service is
 * running.
 */
export const canServeAllRequests = (readiness: Health | undefined): readiness is Health =>
  (readiness?.status === "ready" || readiness?.status === "degraded") &&
  !readiness.problems.some(({ code }) => code === "no_service");

/**
 * Returns whether the cluster has started: it serves all requests, and RabbitMQ and the relay are up. Stalled work,
 * such as jobs that no node takes, is ignored, because it can outlast a restart and would block the start.
 */
export function hasStarted(readiness: Health | undefined): boolean {
  if (!canServeAllRequests(readiness)) return false;
  const { rabbitmq, relay } = readiness.dependencies;
  return rabbitmq.state === "up" && relay.state === "up";
}

export function describeReadiness(readiness: Health | undefined): string {
  if (!readiness) return "the gateway does not answer";
  const { services, ...servers } = readiness.dependencies;
  const faults = [...Object.entries(servers), ...Object.entries(services)]
    .filter(([, { state }]) => state !== "up")
    .map(([name, { state }]) => `${name} is ${state}`);
  const summary = faults.join(", ") || readiness.status;
  const { streamFault } = servers.relay;
  return streamFault ? `${summary} (${streamFault})` : summary;
}

/**
 * Checks the progress of a start. `isUp` says whether this machine's own processes are working, and `waitingFor`
 * describes what is still not ready, if anything.
 */
async function checkStart(
  urls: HealthUrls,
): Promise<{ isUp: boolean; waitingFor?: string }> {
  const isUp = await areNodesReady(urls.nodeUrls);
  if (!urls.url) return isUp ? { isUp } : { isUp, waitingFor: NODE_NOT_READY };
  const readiness = await fetchReadiness(urls.url);
  if (hasStarted(readiness)) return { isUp: true };
  return {
    isUp: isUp || canServeAllRequests(readiness),
    waitingFor: describeReadiness(readiness),
  };
}

export interface WaitOptions {
  timeoutMs?: number | undefined;
  /** Tells the user how to start the services that this machine doesn't run. */
  missingRemedy?: string | undefined;
}

/**
 * Waits until the cluster is ready. A machine without a gateway is ready when its nodes are. The time limit applies
 * only until this machine's own processes work. After that, the function keeps waiting and prints warnings, for example
 * while other machines are missing.
 * @param findFault is called once the health report looks good, to find a fault that the report would show only seconds
 * later
 * @throws StartError if this machine's processes don't work within `timeoutMs`
 */
export async function waitUntilReady(
  urls: HealthUrls,
  findFault?: () => Promise<string | undefined>,
  {
    timeoutMs = READY_TIMEOUT_MS,
    missingRemedy = "start the other machines",
  }: WaitOptions = {},
): Promise<true> {
  const deadline = performance.now() + timeoutMs;
  let upSince: number | undefined;
  for (;;) {
    const { isUp, waitingFor } = await checkStart(urls);
    const now = performance.now();
    const reason = waitingFor ?? (await findFault?.());
    if (!reason) return true;
    if (isUp) upSince ??= now;
    if (upSince === undefined && now > deadline)
      throw new StartError(
        `Not ready after ${timeoutMs / 1000} s (${reason})`,
        "check the logs of the nodes",
      );
    if (now - (upSince ?? now) > DEGRADED_WARNING_DELAY_MS)
      warnOnce(
        urls.nodeUrls
          ? `This machine runs its SERVICES, but the cluster is not ready (${reason}); ${missingRemedy}, or run ${commandLine("doctor")}`
          : `${urls.url} serves requests, but their events wait (${reason}); run ${commandLine("doctor")}`,
      );
    await delay(POLL_INTERVAL_MS);
  }
}

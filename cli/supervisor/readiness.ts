/** What the gateway says about the cluster's health, and the nodes about their own. */
import { setTimeout as delay } from "node:timers/promises";
import { classify, type Health, type Problem } from "#backbone/operations";
import { commandLine } from "../installation/command-line.ts";
import { StartError, warnOnce } from "../terminal/say.ts";

export const READY_MS = 180_000;
const PAUSE_MS = 200;
const ANSWER_MS = 30_000;
/** After a crash, a relay waits for its predecessor's lease. */
const DEGRADED_MS = 15_000;

/** @returns undefined if the gateway does not answer */
export async function fetchReadiness(url: string): Promise<Health | undefined> {
  try {
    const response = await fetch(`${url}/health/ready`, {
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    const readiness = (await response.json()) as Health;
    return readiness.dependencies && readiness;
  } catch {
    return undefined;
  }
}

/** Where a machine answers for its health. */
export interface HealthUrls {
  /** That of its gateway. undefined: it runs none. */
  url: string | undefined;
  /** The metrics ports of its nodes, if it leaves some services to other machines. */
  nodeUrls?: readonly string[] | undefined;
}

export const NODE_NOT_READY = "a node has not joined the cluster";

export async function areNodesReady(urls: readonly string[] = []): Promise<boolean> {
  const isReady = (url: string): Promise<boolean> =>
    fetch(`${url}/health/ready`, { signal: AbortSignal.timeout(ANSWER_MS) }).then(
      ({ ok }) => ok,
      () => false,
    );
  return urls.length > 0 && (await Promise.all(urls.map(isReady))).every(Boolean);
}

/** The gateway may run an earlier release, which has no list. */
export const listProblems = (readiness?: Health): Problem[] => readiness?.problems ?? [];

export const isOutage = (problem: Problem): boolean => classify(problem) === "outage";

/** MongoDB takes writes, and every service runs. */
export const servesAll = (readiness: Health | undefined): readiness is Health =>
  ["ready", "degraded"].includes(readiness?.status ?? "") &&
  !listProblems(readiness).some(({ code }) => code === "no_service");

/** A stall, such as jobs that nobody takes, outlasts a restart, so no start waits for its end. */
export function hasStarted(readiness: Health | undefined): boolean {
  if (!servesAll(readiness)) return false;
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

/** @returns whether this machine has done its part, and what it still waits for */
async function checkStart(urls: HealthUrls): Promise<{ isUp: boolean; lack?: string }> {
  const isUp = await areNodesReady(urls.nodeUrls);
  if (!urls.url) return isUp ? { isUp } : { isUp, lack: NODE_NOT_READY };
  const readiness = await fetchReadiness(urls.url);
  if (hasStarted(readiness)) return { isUp: true };
  return { isUp: isUp || servesAll(readiness), lack: describeReadiness(readiness) };
}

/**
 * A degraded cluster is not ready, because its events wait. But it serves requests, so it is left running. So is a
 * gateway that waits for the services of other machines. A machine without a gateway is ready when its nodes are.
 * @param findFault asked once the gateway is content, for what it learns only seconds later
 * @throws StartError if it never gets that far
 */
export async function waitUntilReady(
  urls: HealthUrls,
  findFault?: () => Promise<string | undefined>,
): Promise<true> {
  const deadline = performance.now() + READY_MS;
  let servesSince: number | undefined;
  for (;;) {
    const { isUp, lack } = await checkStart(urls);
    const now = performance.now();
    const reason = lack ?? (await findFault?.());
    if (!reason) return true;
    if (isUp) servesSince ??= now;
    if (servesSince === undefined && now > deadline)
      throw new StartError(
        `Not ready after ${READY_MS / 1000} s (${reason})`,
        "check the logs of the nodes",
      );
    if (now - (servesSince ?? now) > DEGRADED_MS)
      warnOnce(
        urls.nodeUrls
          ? `This machine runs its SERVICES, but the cluster is not ready (${reason}); start the other machines, or run ${commandLine("doctor")}`
          : `${urls.url} serves requests, but their events wait (${reason}); run ${commandLine("doctor")}`,
      );
    await delay(PAUSE_MS);
  }
}

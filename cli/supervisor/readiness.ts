/** What the gateway says about the cluster's health. */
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

/**
 * A degraded cluster is not ready, because its events wait. But it serves requests, so it is left running.
 * @param findFault asked once the gateway is content, for what it learns only seconds later
 * @throws StartError if it never gets that far
 */
export async function waitUntilReady(
  url: string,
  findFault?: () => Promise<string | undefined>,
): Promise<true> {
  const deadline = performance.now() + READY_MS;
  let servesSince: number | undefined;
  for (;;) {
    const readiness = await fetchReadiness(url);
    const now = performance.now();
    const reason = hasStarted(readiness)
      ? await findFault?.()
      : describeReadiness(readiness);
    if (!reason) return true;
    if (servesAll(readiness)) servesSince ??= now;
    if (servesSince === undefined && now > deadline)
      throw new StartError(
        `Not ready after ${READY_MS / 1000} s (${reason})`,
        "check the logs of the nodes",
      );
    if (now - (servesSince ?? now) > DEGRADED_MS)
      warnOnce(
        `${url} serves requests, but their events wait (${reason}); run ${commandLine("doctor")}`,
      );
    await delay(PAUSE_MS);
  }
}

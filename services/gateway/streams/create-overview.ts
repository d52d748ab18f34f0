/** Defines which figures the gateway reads for the Overview page of the operators' console, and how often. */
import type { ServiceBroker } from "moleculer";
import type { Logger } from "#backbone";
import { newId } from "#backbone/basics";
import { createCall, withLogContext, withoutSpan } from "#backbone/support";
import { checkAccess } from "#shared/access/access";
import type { Actor } from "#shared/actor";
import type { ResultOf } from "#shared/contract";
import { checkNodeHealth } from "#shared/node/health";
import { type OverviewPart, ops } from "../../ops/contract.ts";
import { logUnexpected } from "../log.ts";
import { toProblemResponse } from "../responses/problem.ts";
import { sampleFrame } from "./frames.ts";
import { OverviewHub, type OverviewStreamPart } from "./overview-hub.ts";
import { SharedSampler } from "./shared-sampler.ts";

/**
 * How often the Overview's health, metrics and event throughput are read. It matches the interval at which each node
 * stores its counters for the charts.
 */
const SAMPLE_INTERVAL_MS = 5_000;
/**
 * How often the Overview's detailed parts, such as queues and dead letters, are read. They are read less often, because
 * they query every service or queue and cost ten times as much.
 */
const DETAILS_INTERVAL_MS = 10_000;

/**
 * The user on whose behalf the figures of the console's Overview page are read. All viewers share the same figures, so
 * this user has only `observer`, the lowest role that may see the page.
 */
const OBSERVER_ACTOR: Actor = {
  userId: "overview",
  sessionId: "overview",
  roles: [{ role: "observer", buildingId: null }],
  memberships: [],
};

export function createOverviewHub(
  broker: ServiceBroker,
  logger: Logger,
  isStopping: () => boolean,
): OverviewHub {
  const readSampleFrame = async (
    part: OverviewStreamPart,
    requestId: string,
  ): Promise<string> => {
    try {
      const value = await (part === "health"
        ? checkNodeHealth(broker, isStopping())
        : fetchOverviewPart(broker, part, requestId));
      return sampleFrame(part, { value });
    } catch (error) {
      const { problem, unexpected } = toProblemResponse(error, requestId);
      // Errors during a shutdown are not logged, because the shutdown closes the connections that a running read still
      // uses.
      if (unexpected && !isStopping()) logUnexpected(logger, requestId, "GET", error);
      return sampleFrame(part, { problem });
    }
  };
  const createSampler = (part: OverviewStreamPart, everyMs: number) =>
    new SharedSampler(() => runAsNewRequest((id) => readSampleFrame(part, id)), everyMs);
  return new OverviewHub({
    samplers: {
      health: createSampler("health", SAMPLE_INTERVAL_MS),
      metrics: createSampler("metrics", SAMPLE_INTERVAL_MS),
      flow: createSampler("flow", SAMPLE_INTERVAL_MS),
      queues: createSampler("queues", DETAILS_INTERVAL_MS),
      relays: createSampler("relays", DETAILS_INTERVAL_MS),
      deadLetters: createSampler("deadLetters", DETAILS_INTERVAL_MS),
      sagas: createSampler("sagas", DETAILS_INTERVAL_MS),
      billing: createSampler("billing", DETAILS_INTERVAL_MS),
    },
    async authorize(token) {
      const actor = await createCall(broker)("iam.authenticate", {
        token,
        isFresh: true,
      });
      checkAccess(ops.actions.overview.access, actor);
    },
  });
}

async function fetchOverviewPart(
  broker: ServiceBroker,
  part: OverviewPart,
  correlationId: string,
): Promise<unknown> {
  const { items }: ResultOf<"ops.overview"> = await broker.call(
    "ops.overview",
    { parts: [part] },
    { meta: { actor: OBSERVER_ACTOR, correlationId } },
  );
  return items[0]?.value;
}

/**
 * Runs `work` with a new request id and outside any trace. The periodic reading of the Overview is started by the first
 * viewer's request, but continues after that request ends. It must therefore not appear in that request's trace or log.
 */
function runAsNewRequest<T>(work: (requestId: string) => T): T {
  const requestId = newId();
  return withoutSpan(() => withLogContext({ requestId }, () => work(requestId)));
}

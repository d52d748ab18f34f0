/** What the Overview's stream samples, and how often. */
import type { ServiceBroker } from "moleculer";
import type { Logger } from "#backbone";
import { newId } from "#backbone/basics";
import { checkHealth } from "#backbone/operations";
import { createCall, withLogContext, withoutSpan } from "#backbone/support";
import { checkAccess } from "#shared/access/access";
import type { Actor } from "#shared/actor";
import type { ResultOf } from "#shared/contract";
import { type OverviewPart, ops } from "../../ops/contract.ts";
import { logUnexpected } from "../log.ts";
import { problemOf } from "../responses/problem.ts";
import { sampleFrame } from "./frames.ts";
import { OverviewHub, type Part } from "./overview-hub.ts";
import { SharedSampler } from "./shared-sampler.ts";

/** The nodes store their counts for the charts at the same interval. */
const EVERY_MS = 5_000;
/** The details ask every service or queue, and cost ten times as much. */
const DETAILS_EVERY_MS = 10_000;

/** All listeners share a sample, so it is read with the least role that any of them has. */
const OBSERVER: Actor = {
  userId: "overview",
  sessionId: "overview",
  roles: [{ role: "observer", buildingId: null }],
  memberships: [],
};

export function createOverview(
  broker: ServiceBroker,
  logger: Logger,
  isStopping: () => boolean,
): OverviewHub {
  const frameOf = async (part: Part, requestId: string): Promise<string> => {
    try {
      const value = await (part === "health"
        ? checkHealth(broker, isStopping())
        : ask(broker, part, requestId));
      return sampleFrame(part, { value });
    } catch (error) {
      const { problem, unexpected } = problemOf(error, requestId);
      // A shutdown does not wait for samples, and closes their connections.
      if (unexpected && !isStopping()) logUnexpected(logger, requestId, "GET", error);
      return sampleFrame(part, { problem });
    }
  };
  const sampler = (part: Part, everyMs: number) =>
    new SharedSampler(() => asOwnRequest((id) => frameOf(part, id)), everyMs);
  return new OverviewHub({
    samplers: {
      health: sampler("health", EVERY_MS),
      metrics: sampler("metrics", EVERY_MS),
      flow: sampler("flow", EVERY_MS),
      queues: sampler("queues", DETAILS_EVERY_MS),
      relays: sampler("relays", DETAILS_EVERY_MS),
      deadLetters: sampler("deadLetters", DETAILS_EVERY_MS),
      sagas: sampler("sagas", DETAILS_EVERY_MS),
      billing: sampler("billing", DETAILS_EVERY_MS),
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

async function ask(
  broker: ServiceBroker,
  part: OverviewPart,
  correlationId: string,
): Promise<unknown> {
  const { items }: ResultOf<"ops.overview"> = await broker.call(
    "ops.overview",
    { parts: [part] },
    { meta: { actor: OBSERVER, correlationId } },
  );
  return items[0]?.value;
}

/** Sampling outlives the request of the first listener, so it belongs neither to its trace nor to its log. */
function asOwnRequest<T>(work: (requestId: string) => T): T {
  const requestId = newId();
  return withoutSpan(() => withLogContext({ requestId }, () => work(requestId)));
}

import { setTimeout as delay } from "node:timers/promises";
import type { ServiceSchema } from "moleculer";
import { newId } from "#backbone/basics";
import {
  buildHandlers,
  createPublishingAction,
  type LooseTx,
  type ProbeHandle,
} from "#harness/probe-domain";
import { domainOf } from "#shared/domain/domain";
import {
  alpha,
  BULK_EVENT,
  beta,
  bulk,
  ECHO_EVENT,
  type FaultPayload,
  gamma,
  PROBE_EVENT,
  probe,
  RELEASE,
  SLOW_EVENT,
} from "./contracts.ts";
import { EFFECTS, type EffectDoc } from "./documents.ts";
import { misbehave } from "./misbehave.ts";

const write = createPublishingAction<FaultPayload & { blobBytes?: number }>(
  "probe.write",
  PROBE_EVENT,
  ({ blobBytes, ...payload }) => ({
    ...payload,
    ...(blobBytes !== undefined && { blob: "x".repeat(blobBytes) }),
    ...(RELEASE !== 1 && { release: RELEASE }),
  }),
);

const createEffectHandler =
  (consumer: string, afterInsert?: (tx: LooseTx, n: number) => void): ProbeHandle =>
  async ({ eventId, payload }, tx) => {
    await misbehave(payload as FaultPayload, consumer);
    const { n } = payload;
    const effect: EffectDoc = {
      _id: newId(),
      consumer,
      eventId,
      n,
      pid: process.pid,
      at: new Date(),
    };
    const effects = tx.collection<EffectDoc>(EFFECTS);
    if (n % 2 === 1) effects.later.insertOne(effect);
    else await effects.insertOne(effect);
    afterInsert?.(tx, n);
  };

const publishEcho = (tx: LooseTx, n: number): void => void tx.publish(ECHO_EVENT, { n });
const alphaHandlers = buildHandlers(createEffectHandler("alpha", publishEcho), {
  pattern: PROBE_EVENT,
});
const betaHandlers = {
  ...buildHandlers(createEffectHandler("beta"), { pattern: PROBE_EVENT }),
  ...buildHandlers(createEffectHandler("beta"), { pattern: ECHO_EVENT, pure: true }),
};
const gammaHandlers = {
  ...buildHandlers(async () => {}, { pattern: BULK_EVENT }),
  ...buildHandlers(({ payload }) => delay((payload as FaultPayload).waitMs), {
    pattern: SLOW_EVENT,
    batch: false,
  }),
};

export const probeServices: Readonly<Record<string, ServiceSchema>> = {
  probe: domainOf(probe, { actions: { write } }),
  alpha: domainOf(alpha, { handlers: alphaHandlers }),
  beta: domainOf(beta, { handlers: betaHandlers }),
  bulk: domainOf(bulk, {}),
  gamma: domainOf(gamma, { handlers: gammaHandlers }),
};

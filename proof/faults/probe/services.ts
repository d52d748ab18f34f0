import { setTimeout as delay } from "node:timers/promises";
import type { ServiceSchema } from "moleculer";
import { newId } from "#backbone/basics";
import { domainOf } from "#shared/domain/domain";
import {
  handler,
  type LooseTx,
  type ProbeHandle,
  publishing,
} from "../../world/probe-domain.ts";
import {
  alpha,
  beta,
  bulk,
  ECHOED,
  type FaultPayload,
  FILLED,
  gamma,
  HAPPENED,
  probe,
  RELEASE,
  SLOW,
} from "./contracts.ts";
import { EFFECTS, type EffectDoc } from "./documents.ts";
import { misbehave } from "./misbehave.ts";

const write = publishing<FaultPayload & { blobBytes?: number }>(
  "probe.write",
  HAPPENED,
  ({ blobBytes, ...payload }) => ({
    ...payload,
    ...(blobBytes !== undefined && { blob: "x".repeat(blobBytes) }),
    ...(RELEASE !== 1 && { release: RELEASE }),
  }),
);

const effectOf =
  (consumer: string, then?: (tx: LooseTx, n: number) => void): ProbeHandle =>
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
    then?.(tx, n);
  };

const echo = (tx: LooseTx, n: number): void => void tx.publish(ECHOED, { n });
const alphaHandlers = handler(effectOf("alpha", echo), { pattern: HAPPENED });
const betaHandlers = {
  ...handler(effectOf("beta"), { pattern: HAPPENED }),
  ...handler(effectOf("beta"), { pattern: ECHOED, pure: true }),
};
const gammaHandlers = {
  ...handler(async () => {}, { pattern: FILLED }),
  ...handler(({ payload }) => delay((payload as FaultPayload).waitMs), {
    pattern: SLOW,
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

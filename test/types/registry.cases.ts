/**
 * Code that must not compile. Each line after `@ts-expect-error` must fail with the error code named there, and
 * everything else must compile. registry.test.ts checks both. This file is never run.
 */
import type { Call, HandlersOf, Tx } from "#backbone";
import { domain } from "#shared/domain/domain";
import type { ActionContext } from "#shared/domain/implement";
import { implement } from "#shared/domain/implement";
import { contractWithTypo, probe, rival } from "./probe.ts";

export function publishCases(tx: Tx<"probe">): void {
  tx.publish("probe.made", { probeId: "p", size: 1 });
  tx.publish(
    "probe.made",
    { probeId: "p", size: 1, note: "n" },
    { aggregateId: "p", aggregateVersion: 1 },
  );
  // @ts-expect-error TS2345 no such event
  tx.publish("probe.mad", { probeId: "p", size: 1 });
  // @ts-expect-error TS2345 another service's event
  tx.publish("rival.made", { rivalId: "r" });
  // @ts-expect-error TS2741 a field is missing
  tx.publish("probe.made", { probeId: "p" });
  // @ts-expect-error TS2322 a field has another type
  tx.publish("probe.made", { probeId: "p", size: "1" });
  // @ts-expect-error TS2353 a field that the payload does not have
  tx.publish("probe.made", { probeId: "p", size: 1, colour: "red" });
}

export const handlers = {
  "probe.made": async (event, tx) => {
    const size: number = event.payload.size;
    const note: string | undefined = event.payload.note;
    // @ts-expect-error TS2339 no such field
    const colour = event.payload.colour;
    // @ts-expect-error TS2322 a field of another type
    const id: number = event.payload.probeId;
    // @ts-expect-error TS2345 a consumer does not publish what it consumes
    tx.publish("probe.made", { probeId: "p", size: 1 });
    tx.publish("rival.made", { rivalId: `${size}${note}${colour}${id}` });
  },
} satisfies HandlersOf<"rival">;

export const unknownEventHandlers = {
  // @ts-expect-error TS2353 no such event
  "probe.mad": async () => {},
} satisfies HandlersOf<"rival">;

export async function callCases(call: Call): Promise<string> {
  // @ts-expect-error TS2345 no such action
  await call("probe.mak", { size: 1 });
  // @ts-expect-error TS2741 a param is missing
  await call("probe.make", {});
  // @ts-expect-error TS2322 a param of another type
  await call("probe.make", { size: "1" });
  // @ts-expect-error TS2353 a param that the action does not have
  await call("probe.make", { size: 1, colour: "red" });
  const result = await call("probe.make", { size: 1 });
  // @ts-expect-error TS2339 the result has no such field
  result.name;
  return result.id;
}

export const makeAction = implement("probe.make", async ({ params, store }) => {
  const size: number = params.size;
  return store.inTransaction(async (tx) => ({
    id: tx.publish("probe.made", { probeId: "p", size }),
  }));
});

// @ts-expect-error TS2345 no such action
export const unknownAction = implement("probe.mak", async () => ({ id: "p" }));
// @ts-expect-error TS2322 another result than the contract's
export const wrongResult = implement("probe.make", async () => ({ name: "p" }));

export function foreignStore({ store }: ActionContext<"probe.make">): Promise<string> {
  // @ts-expect-error TS2345 an action's store publishes its own service's events only
  return store.inTransaction(async (tx) => tx.publish("rival.made", { rivalId: "r" }));
}

export const completeDomain = domain(probe, { actions: { make: makeAction } });
// @ts-expect-error TS2741 an action is missing
export const missingAction = domain(probe, { actions: {} });
export const extraAction = domain(probe, {
  // @ts-expect-error TS2561 an action that the contract does not have
  actions: { make: makeAction, unmake: makeAction },
});

export const consumingDomain = domain(rival, {
  actions: {},
  handlers,
});
// @ts-expect-error TS2322 a handler is missing
export const missingHandler = domain(rival, { actions: {}, handlers: {} });
export const extraHandler = domain(rival, {
  actions: {},
  // @ts-expect-error TS2353 a handler of what is not bound
  handlers: { ...handlers, "rival.made": handlers["probe.made"] },
});
// @ts-expect-error TS2379 it consumes what nobody publishes
export const consumesUnknownEvent = domain(contractWithTypo, {
  actions: {},
  handlers: { "probe.mad": handlers["probe.made"] },
});

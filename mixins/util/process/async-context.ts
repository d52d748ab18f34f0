/** Queues and pools run work from whichever caller has woken them, so they must choose its async context themselves. */
import { AsyncResource } from "node:async_hooks";

/** What the work does to its context, as with `enterWith`, reaches nobody else. */
export const isolateContext = <R>(work: () => R): R =>
  new AsyncResource("Backbone").runInAsyncScope(work);

/** @returns a function that runs work with the present content of every AsyncLocalStorage */
export function captureContext(): <R>(work: () => R) => R {
  const saved = new AsyncResource("Backbone");
  return (work) => saved.runInAsyncScope(() => isolateContext(work));
}

/** Runs background work in the context of no caller. */
export const detach = captureContext();

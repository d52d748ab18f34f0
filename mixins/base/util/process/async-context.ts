/**
 * Controls the async context (the values of AsyncLocalStorage) in which work runs. Without this, work from an in-memory
 * queue would run in the context of whichever caller happened to start the queue.
 */
import { AsyncResource } from "node:async_hooks";

/** Runs `work` in a copy of the current context, so that a change such as `enterWith` doesn't affect the caller. */
export const isolateContext = <R>(work: () => R): R =>
  new AsyncResource("Backbone").runInAsyncScope(work);

/**
 * Captures the current values of every AsyncLocalStorage, and returns a function that runs work with those values
 * later.
 */
export function captureContext(): <R>(work: () => R) => R {
  const savedContext = new AsyncResource("Backbone");
  return (work) => savedContext.runInAsyncScope(() => isolateContext(work));
}

/** Runs background work in the context in which this module was loaded, so that it inherits nothing from its caller. */
export const runDetached = captureContext();

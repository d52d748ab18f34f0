/** Keeps the ids of the request, event or job that is currently running, so that a logger can add them to each line. */
import { AsyncLocalStorage } from "node:async_hooks";

/** The ids of the current work. `requestId` is also the correlation id of every event that this work causes. */
export interface LogContext {
  requestId?: string | undefined;
  eventId?: string;
  jobId?: string;
  /** The W3C `traceparent` of the current work, so that log lines can be found by their trace. */
  traceparent?: string | undefined;
}

const storage = new AsyncLocalStorage<LogContext>();

/**
 * Runs `work` with the given ids as its log context. If the current context already has these ids, it is kept, and
 * otherwise it is replaced.
 */
export const withLogContext = <R>(context: LogContext, work: () => R): R =>
  isAlreadyActive(context, storage.getStore()) ? work() : storage.run(context, work);

const isAlreadyActive = (
  { requestId, eventId, jobId }: LogContext,
  activeContext: LogContext | undefined,
): boolean =>
  activeContext?.requestId === requestId &&
  activeContext?.eventId === (eventId ?? activeContext?.eventId) &&
  activeContext?.jobId === (jobId ?? activeContext?.jobId);

export const getLogContext = (): LogContext | undefined => storage.getStore();

/** The ids of the request, event or job that is running, for a logger to add to its lines. */
import { AsyncLocalStorage } from "node:async_hooks";

/** The current work. `requestId` is also the correlation id of every event it causes. */
export interface LogContext {
  requestId?: string | undefined;
  eventId?: string;
  jobId?: string;
  /** W3C Trace Context, to find log lines by their trace. */
  traceparent?: string | undefined;
}

const storage = new AsyncLocalStorage<LogContext>();

/** All log lines written during `work` contain `context`, in addition to the existing one. */
export const withLogContext = <R>(context: LogContext, work: () => R): R =>
  isCarried(context, storage.getStore()) ? work() : storage.run(context, work);

const isCarried = (
  { requestId, eventId, jobId }: LogContext,
  known: LogContext | undefined,
): boolean =>
  known?.requestId === requestId &&
  known?.eventId === (eventId ?? known?.eventId) &&
  known?.jobId === (jobId ?? known?.jobId);

export const contextOf = (): LogContext | undefined => storage.getStore();

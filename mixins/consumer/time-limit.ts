/** The time limit of a handler. */
import { HandlerTimeoutError } from "../util/errors/errors.ts";
import type { EventHandler } from "./handler.ts";

/** The default and the maximum, in milliseconds: MongoDB ends a transaction after a minute. */
export const HANDLER_TIMEOUT_MS = 60_000;
/** In a shared transaction, other events wait for the handler. Passing this limit splits the batch and costs no attempt. */
const SHARED_TIMEOUT_MS = 5_000;

/** Aborts the attempt when the handler's time is up. The transaction then ends, even if `run` never does. */
export async function withTimeLimit(
  { timeoutMs = HANDLER_TIMEOUT_MS }: Pick<EventHandler, "timeoutMs">,
  isShared: boolean,
  attempt: AbortController,
  run: () => Promise<void> | undefined,
): Promise<void> {
  const ms = isShared ? Math.min(timeoutMs, SHARED_TIMEOUT_MS) : timeoutMs;
  const timer = setTimeout(
    () =>
      attempt.abort(
        new HandlerTimeoutError(
          `The handler did not finish within ${ms} ms. Give its calls a time limit, or move slow work to a job.`,
        ),
      ),
    ms,
  ).unref();
  try {
    await run();
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Limits the duration of a MongoDB operation with a local timer in addition to `maxTimeMS`. The timer is needed,
 * because the driver ignores `timeoutMS`, and a server that hangs does not enforce `maxTimeMS`.
 */
import { MongoNetworkTimeoutError } from "mongodb";
import { withTimeout } from "../util/time/in-time.ts";

/**
 * The local timer fires this much later than `maxTimeMS`. The server's own time-out should come first, because it also
 * frees the connection.
 */
const GRACE_MS = 1_000;

/**
 * Runs an operation with a time limit that holds even if the server hangs or no connection is free. A write may still
 * take effect after the time-out.
 */
export const withDeadline = <T>(
  ms: number,
  operation: (deadline: { maxTimeMS: number }) => Promise<T>,
): Promise<T> =>
  withTimeout(
    ms + GRACE_MS,
    operation({ maxTimeMS: ms }),
    () => new MongoNetworkTimeoutError(`MongoDB has not answered within ${ms} ms`),
  );

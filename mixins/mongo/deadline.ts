/** The driver ignores `timeoutMS`, and only a server that answers enforces `maxTimeMS`. So a deadline needs a timer too. */
import { MongoNetworkTimeoutError } from "mongodb";
import { withTimeout } from "../util/time/in-time.ts";

/** The server's own error should arrive first, because it also frees the connection. Milliseconds. */
const GRACE_MS = 1_000;

/** Ends in time even if the server is silent or no connection is free. A write may still take effect afterwards. */
export const withDeadline = <T>(
  ms: number,
  operation: (deadline: { maxTimeMS: number }) => Promise<T>,
): Promise<T> =>
  withTimeout(
    ms + GRACE_MS,
    operation({ maxTimeMS: ms }),
    () => new MongoNetworkTimeoutError(`MongoDB has not answered within ${ms} ms`),
  );

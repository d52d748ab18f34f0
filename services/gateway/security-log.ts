/**
 * Logs logins, changes of credentials, denied requests and outages. A line has the route's pattern instead of its path,
 * and nothing that the client has typed. docs/operators/privacy.md describes the lines for operators.
 */
import { AsyncResource } from "node:async_hooks";
import type { Logger } from "#backbone";
import { MINUTE_MS } from "#backbone/basics";
import { getErrorCode } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { hasSecretParam } from "#shared/secret-params";
import type { Problem } from "./responses/problem.ts";
import { API_PREFIX, type Route } from "./routes.ts";

/** The maximum number of different lines about failures in a minute. Further failures are only counted. */
export const MAX_LINES_PER_MINUTE = 300;
const OVERFLOW_LINE = "Further failed requests";

/** The sender of a request. A user who is not known, for example because their token is invalid, has no `userId`. */
export interface Client {
  ip: string;
  userId?: string | undefined;
  keyId?: string | undefined;
}

/**
 * Returns whether every request to the route is logged, whatever its outcome. That is so if the route checks or hands
 * out a secret, or changes something that only administrators may change.
 */
const isSensitive = ({ method, def: { access, params, rest } }: Route): boolean =>
  method !== "GET" &&
  rest?.session !== "renews" &&
  (rest?.session === "opens" ||
    rest?.shownOnce === true ||
    rest?.sealed === true ||
    access === "admin" ||
    hasSecretParam(params.properties));

/** Returns whether a client only has to renew its session or log in, which happens all the time. */
const isRoutine = ({ def }: Route, code: string): boolean =>
  code === "TOKEN_EXPIRED" ||
  (def.rest?.session === "renews" && code === "SESSION_ENDED");

const describeRoute = ({ method, path }: Route): string =>
  `${method} ${API_PREFIX}${path}`;

const describeClient = ({ userId = "-", keyId, ip }: Client): string =>
  `user=${userId}${keyId ? ` key=${keyId}` : ""} ip=${ip}`;

/** Only the message of an `AppError` is logged, because other messages may quote the client's data. */
const describeOutage = (error: unknown): string =>
  isAppError(error) ? error.message : getErrorCode(error);

export class SecurityLog {
  readonly #logger: Logger;
  /** The lines that were written in the current minute, each with the number of times that it has recurred. */
  readonly #repeats = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;
  /** Without the binding, the counts would be logged with the id of the request that has started the timer. */
  readonly #flushOutsideRequest = AsyncResource.bind(() => this.flush());

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  recordSuccess(route: Route, client: Client): void {
    if (isSensitive(route))
      this.#logger.info(
        `${describeRoute(route)} ${route.status} OK ${describeClient(client)}`,
      );
  }

  recordFailure(
    route: Route,
    client: Client,
    { status, code }: Pick<Problem, "status" | "code">,
    error: unknown,
  ): void {
    const outcome = `${describeRoute(route)} ${status} ${code}`;
    const isDenied = [401, 403, 429].includes(status) && !isRoutine(route, code);
    // An outage affects all clients alike, so its line names none, and is collapsed across them.
    if (status === 503) this.#writeOnce("warn", `${outcome}: ${describeOutage(error)}`);
    else if (isDenied || isSensitive(route))
      this.#writeOnce("info", `${outcome} ${describeClient(client)}`);
  }

  /** Logs how often each line has recurred, and begins a new minute. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const [line, count] of this.#repeats)
      if (count > 0) this.#logger.info(`${line} (${count} more in the last minute)`);
    this.#repeats.clear();
  }

  #writeOnce(level: "info" | "warn", line: string): void {
    this.#timer ??= setTimeout(this.#flushOutsideRequest, MINUTE_MS).unref();
    const isKnown = this.#repeats.has(line);
    if (isKnown || this.#repeats.size >= MAX_LINES_PER_MINUTE) {
      const key = isKnown ? line : OVERFLOW_LINE;
      this.#repeats.set(key, (this.#repeats.get(key) ?? 0) + 1);
    } else {
      this.#repeats.set(line, 0);
      this.#logger[level](line);
    }
  }
}

/**
 * Decides which writes are rejected while a service can't keep up. Without this, its line would grow until every
 * request timed out. Each service is judged separately, so that a slow one does not stop the writes to the others.
 * A long queue of new connections stops the writes to all services, because only quick rejections shorten it.
 */
import { recogniseDangers } from "#shared/danger/recognise";
import { type Route, takesFile } from "../routes.ts";

/** A service is overloaded while this many of its writes are slow. */
export const MAX_SLOW_WRITES = 25;

type Params = Readonly<Record<string, unknown>>;

/** Returns true for reads, logins, the operators' routes, and the routes that are declared as urgent. */
const isExempt = ({ method, path, def: { rest } }: Route): boolean =>
  method === "GET" ||
  path.startsWith("/ops/") ||
  rest?.session !== undefined ||
  rest?.urgent === true;

function mayReportDanger({ def: { rest } }: Route, params: Params): boolean {
  if (!rest?.dangerIn) return false;
  const { isEmergency, kind, priority } = params;
  if (isEmergency === true || kind === "emergency" || priority === "urgent") return true;
  const text = rest.dangerIn.map((field) => params[field] ?? "").join("\n");
  return recogniseDangers(text).length > 0;
}

export class OverloadGuard {
  readonly #slowMs: number;
  readonly #isListenQueueLong: () => boolean;
  /** The running writes of each service, the oldest first. */
  readonly #writesByService = new Map<string, Set<{ startedAt: number }>>();

  /** @param slowMs the time after which a running write counts as slow */
  constructor(slowMs: number, isListenQueueLong: () => boolean) {
    this.#slowMs = slowMs;
    this.#isListenQueueLong = isListenQueueLong;
  }

  mustReject(route: Route, params: Params): boolean {
    return (
      !isExempt(route) &&
      (this.#isOverloaded(route.service) || this.#isListenQueueLong()) &&
      !mayReportDanger(route, params)
    );
  }

  /** Counts a write until `call` has ended. Work on a file is not counted, because it is slow without any overload. */
  track<R>(route: Route, call: Promise<R>): Promise<R> {
    if (isExempt(route) || takesFile(route) || route.download) return call;
    const writes = this.#writesByService.get(route.service) ?? new Set();
    const write = { startedAt: performance.now() };
    this.#writesByService.set(route.service, writes.add(write));
    return call.finally(() => writes.delete(write));
  }

  #isOverloaded(service: string): boolean {
    const writes = this.#writesByService.get(service);
    if (!writes || writes.size < MAX_SLOW_WRITES) return false;
    const [write] = writes.values().drop(MAX_SLOW_WRITES - 1);
    return write !== undefined && performance.now() - write.startedAt > this.#slowMs;
  }
}

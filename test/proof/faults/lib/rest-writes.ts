/** Sends REST writes to the test service `probe` without retries, and records each write for the checker. */
import { PROBE_EVENT } from "../probe/contracts.ts";
import type { WriteLog, WriteState } from "./write-log.ts";

export interface WriteResponse {
  /** The HTTP status, or 0 if there was no response. */
  status: number;
  ms: number;
  /** When the request was sent, as a value of `performance.now()`. */
  at: number;
  retryAfter: string | null;
}

export class RestWrites {
  readonly #writeLog: WriteLog;
  /** The responses to all writes so far, including an entry for each write that got no response. */
  readonly responses: WriteResponse[] = [];

  constructor(writeLog: WriteLog) {
    this.#writeLog = writeLog;
  }

  /**
   * Sends one write, which makes the test service publish an event.
   * @param url the base URL of a gateway
   * @param extraJson text to append inside the JSON body, such as `,"a":1`
   * @returns the response's status, body and timing
   */
  async write(
    url: string,
    payload: object = {},
    extraJson = "",
  ): Promise<WriteResponse & { body: unknown }> {
    const n = this.#writeLog.nextNumber();
    const sentAt = performance.now();
    const write = { owner: "probe", eventType: PROBE_EVENT, n };
    try {
      const response = await fetch(`${url}/api/v1/probes`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: `${JSON.stringify({ n, ...payload }).slice(0, -1)}${extraJson}}`,
        signal: AbortSignal.timeout(30_000),
      });
      const body = (await response.json()) as { id?: string };
      const { status } = response;
      this.#writeLog.record({
        ...write,
        state: toWriteState(status),
        ...(status === 201 && { eventId: body.id as string }),
      });
      const result = {
        status,
        ms: performance.now() - sentAt,
        at: sentAt,
        retryAfter: response.headers.get("retry-after"),
      };
      this.responses.push(result);
      return { ...result, body };
    } catch {
      this.#writeLog.record({ ...write, state: "uncertain" });
      const result = {
        status: 0,
        ms: performance.now() - sentAt,
        at: sentAt,
        retryAfter: null,
      };
      this.responses.push(result);
      return { ...result, body: undefined };
    }
  }

  /** The number of responses with each HTTP status. */
  get byStatus(): Record<number, number> {
    const counts: Record<number, number> = {};
    for (const { status } of this.responses) counts[status] = (counts[status] ?? 0) + 1;
    return counts;
  }
}

/**
 * Maps an HTTP status to the write's state. A 5xx is `uncertain`, because the error may have occurred after the commit.
 */
const toWriteState = (status: number): WriteState =>
  status >= 200 && status < 300
    ? "accepted"
    : status >= 400 && status < 500
      ? "refused"
      : "uncertain";

/**
 * Sends the sandbox's events as signed webhooks. Each webhook is retried until the response has a 2xx status, at most
 * 30 times.
 */
import { createHmac } from "node:crypto";
import type { SandboxEvent } from "./events.ts";

const TIMEOUT_MS = 5_000;
const FIRST_RETRY_DELAY_MS = 250;
const MAX_RETRIES = 30;

/**
 * Builds a webhook's signature header in Stripe's format. `t` is the time of signing in seconds, which lets the
 * receiver reject replays of old messages.
 */
export function signWebhook(body: string, secret: string, at: Date): string {
  const t = Math.floor(at.getTime() / 1000);
  return `t=${t},v1=${createHmac("sha256", secret).update(`${t}.${body}`).digest("hex")}`;
}

export class Webhooks {
  /** The URL that receives the webhooks. If it is empty, no webhooks are sent. */
  url = "";
  /** If set, events are collected here instead of being sent, so that tests can send them in any order with `send`. */
  held: SandboxEvent[] | undefined;
  /** The maximum pause between two attempts to send a webhook, in milliseconds. */
  longestPauseMs = 60_000;
  readonly #secret: string;
  readonly #clock: () => Date;
  readonly #timers = new Set<NodeJS.Timeout>();
  #closed = false;
  #pendingCount = 0;

  constructor(secret: string, clock = () => new Date()) {
    this.#secret = secret;
    this.#clock = clock;
  }

  deliver(event: SandboxEvent): void {
    if (this.held) this.held.push(event);
    else void this.#sendWithRetries(event, 0);
  }

  /** Whether any webhook is still being sent or waits for a retry. */
  get isTelling(): boolean {
    return this.#pendingCount > 0;
  }

  /**
   * Makes one attempt to send the event.
   * @returns the HTTP status of the response, or 0 if no response arrived
   */
  async send(event: SandboxEvent): Promise<number> {
    if (this.url === "") return 0;
    const body = JSON.stringify(event);
    const headers = {
      "content-type": "application/json",
      "sandbox-signature": signWebhook(body, this.#secret, this.#clock()),
    };
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const { status } = await fetch(this.url, {
        method: "POST",
        headers,
        body,
        signal,
        redirect: "error",
      });
      return status;
    } catch {
      return 0;
    }
  }

  close(): void {
    this.#closed = true;
    for (const timer of this.#timers) clearTimeout(timer);
  }

  async #sendWithRetries(event: SandboxEvent, retries: number): Promise<void> {
    if (retries === 0) this.#pendingCount++;
    const status = await this.send(event);
    if (
      (status >= 200 && status < 300) ||
      retries >= MAX_RETRIES ||
      this.#closed ||
      this.url === ""
    ) {
      this.#pendingCount--;
      return;
    }
    const pause = Math.min(this.longestPauseMs, FIRST_RETRY_DELAY_MS * 2 ** retries);
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      void this.#sendWithRetries(event, retries + 1);
    }, pause);
    this.#timers.add(timer.unref());
  }
}

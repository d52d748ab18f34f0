/** Sends events to the customer's server as signed webhooks, and repeats them until it responds with 2xx. */
import { createHmac } from "node:crypto";
import type { SandboxEvent } from "./events.ts";

const TIMEOUT_MS = 5_000;
const FIRST_PAUSE_MS = 250;
const TRIES = 30;

/** `t` is the time of the signature in seconds, which prevents replaying old messages. Stripe uses the same format. */
export function signatureOf(body: string, secret: string, at: Date): string {
  const t = Math.floor(at.getTime() / 1000);
  return `t=${t},v1=${createHmac("sha256", secret).update(`${t}.${body}`).digest("hex")}`;
}

export class Webhooks {
  /** Empty: no webhooks are sent. */
  url = "";
  /** If set, events are collected here instead of being sent, so that tests can send them in any order with `send`. */
  held: SandboxEvent[] | undefined;
  /** Maximum pause between attempts, in milliseconds. */
  longestPauseMs = 60_000;
  readonly #secret: string;
  readonly #clock: () => Date;
  readonly #timers = new Set<NodeJS.Timeout>();
  #closed = false;
  #open = 0;

  constructor(secret: string, clock = () => new Date()) {
    this.#secret = secret;
    this.#clock = clock;
  }

  tell(event: SandboxEvent): void {
    if (this.held) this.held.push(event);
    else void this.#insist(event, 0);
  }

  /** Some webhooks are still in progress. */
  get isTelling(): boolean {
    return this.#open > 0;
  }

  /** Sends once. @returns the status of the response; 0: there was none */
  async send(event: SandboxEvent): Promise<number> {
    if (this.url === "") return 0;
    const body = JSON.stringify(event);
    const headers = {
      "content-type": "application/json",
      "sandbox-signature": signatureOf(body, this.#secret, this.#clock()),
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

  async #insist(event: SandboxEvent, tries: number): Promise<void> {
    if (tries === 0) this.#open++;
    const status = await this.send(event);
    if (
      (status >= 200 && status < 300) ||
      tries >= TRIES ||
      this.#closed ||
      this.url === ""
    ) {
      this.#open--;
      return;
    }
    const pause = Math.min(this.longestPauseMs, FIRST_PAUSE_MS * 2 ** tries);
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      void this.#insist(event, tries + 1);
    }, pause);
    this.#timers.add(timer.unref());
  }
}

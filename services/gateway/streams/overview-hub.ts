/** The operators who watch the Overview on this gateway (docs/contributors/adr/0014). */

import { UnavailableError } from "#backbone/basics";
import { withoutSpan } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { OverviewPart } from "../../ops/contract.ts";
import { TooManyStreamsError } from "../errors.ts";
import { type EndReason, readyFrame } from "./frames.ts";
import { MOST_PER_PERSON, nextCheck, retryMs, TICK_MS } from "./limits.ts";
import { type Client, OpenStream } from "./open-stream.ts";
import type { SharedSampler } from "./shared-sampler.ts";

export type Part = OverviewPart | "health";

export interface OverviewOptions<P extends string> {
  /** Their samples are frames. */
  samplers: Record<P, SharedSampler>;
  /** @throws an error with status 401 or 403 if the token no longer allows watching */
  authorize(token: string): Promise<void>;
}

export class OverviewHub<P extends string = Part> {
  readonly #options: OverviewOptions<P>;
  /** Each stream with the function that releases what it holds. */
  readonly #streams = new Map<OpenStream, () => void>();
  #isStopping = false;

  constructor(options: OverviewOptions<P>) {
    this.#options = options;
  }

  get size(): number {
    return this.#streams.size;
  }

  /** @throws TooManyStreamsError, UnavailableError */
  admit(userId: string): void {
    if (this.#isStopping) throw new UnavailableError("This gateway is shutting down.");
    if (this.#of(userId).length >= MOST_PER_PERSON)
      throw new TooManyStreamsError(MOST_PER_PERSON);
  }

  /** Writes to the line until either side closes it. */
  open(client: Client, parts: readonly P[]): void {
    // Each sample replaces the one before, so there is no position, and a slow client just misses some.
    const stream = new OpenStream({ ...client, topics: undefined, position: "" });
    const tell = (frame: string): void => {
      if (!stream.isFull) stream.write(frame, () => {});
    };
    tell(readyFrame(stream.position, retryMs()));
    const timer = withoutSpan(() => setInterval(() => this.#tick(stream), TICK_MS));
    const leaves = parts.map((part) => this.#options.samplers[part].listen(tell));
    const release = (): void => {
      this.#streams.delete(stream);
      clearInterval(timer);
      for (const leave of leaves) leave();
    };
    this.#streams.set(stream, release);
    client.line.once("close", release);
  }

  /** The permissions or sessions of a person have changed. */
  check(userId: string): void {
    for (const stream of this.#of(userId)) void this.#check(stream);
  }

  /** Clients will reconnect to other gateways. */
  stop(): void {
    this.#isStopping = true;
    for (const stream of this.#streams.keys()) this.#end(stream, "restart");
  }

  #of(userId: string): OpenStream[] {
    return [...this.#streams.keys()].filter(({ actor }) => actor.userId === userId);
  }

  #end(stream: OpenStream, reason: EndReason): void {
    this.#streams.get(stream)?.();
    stream.end(reason, retryMs());
  }

  #tick(stream: OpenStream): void {
    const now = performance.now();
    stream.keepAlive(now, stream.position);
    if (stream.expiresAt <= Date.now()) this.#end(stream, "token_expired");
    else if (stream.checkAt <= now) void this.#check(stream);
  }

  async #check(stream: OpenStream): Promise<void> {
    stream.checkAt = nextCheck();
    try {
      await this.#options.authorize(stream.token);
    } catch (error) {
      if (isAppError(error) && [401, 403].includes(error.status))
        this.#end(stream, "signed_out");
      // The stream stays open during an outage, when operators need it most.
      else stream.checkAt = performance.now() + TICK_MS;
    }
  }
}

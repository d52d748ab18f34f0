/**
 * Sends current figures to the operators who have the console's Overview page open on this gateway. See
 * docs/contributors/adr/0014.
 */

import { UnavailableError } from "#backbone/basics";
import { withoutSpan } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { OverviewPart } from "../../ops/contract.ts";
import { TooManyStreamsError } from "../errors.ts";
import { type EndReason, readyFrame } from "./frames.ts";
import {
  computeNextCheckTime,
  MAX_STREAMS_PER_USER,
  randomRetryMs,
  TICK_MS,
} from "./limits.ts";
import { OpenStream, type StreamClient } from "./open-stream.ts";
import type { SharedSampler } from "./shared-sampler.ts";

export type OverviewStreamPart = OverviewPart | "health";

export interface OverviewOptions<P extends string> {
  /**
   * One sampler for each part of the console's Overview page. A sampler reads its part at intervals, and formats the
   * result as a server-sent event.
   */
  samplers: Record<P, SharedSampler>;
  /**
   * Checks that the token's user may still see the Overview.
   * @throws an error with status 401 or 403 if they may not
   */
  authorize(token: string): Promise<void>;
}

export class OverviewHub<P extends string = OverviewStreamPart> {
  readonly #options: OverviewOptions<P>;
  /** Maps each open stream to a function that stops its timer and unsubscribes it from the samplers. */
  readonly #streams = new Map<OpenStream, () => void>();
  #isStopping = false;

  constructor(options: OverviewOptions<P>) {
    this.#options = options;
  }

  get size(): number {
    return this.#streams.size;
  }

  /**
   * Checks that the user may open another stream.
   * @throws TooManyStreamsError if the user has too many open streams
   * @throws UnavailableError if the gateway is shutting down
   */
  assertCanOpen(userId: string): void {
    if (this.#isStopping) throw new UnavailableError("This gateway is shutting down.");
    if (this.#getUserStreams(userId).length >= MAX_STREAMS_PER_USER)
      throw new TooManyStreamsError(MAX_STREAMS_PER_USER);
  }

  /**
   * Sends the client the current figures (samples) for the given parts of the Overview page, until either side closes
   * the connection.
   */
  open(client: StreamClient, parts: readonly P[]): void {
    // The stream needs no position to resume from, because each new sample of the figures replaces the previous sample.
    // A slow client just misses some samples.
    const stream = new OpenStream({ ...client, topics: undefined, position: "" });
    const send = (frame: string): void => {
      if (!stream.isFull) stream.write(frame, () => {});
    };
    send(readyFrame(stream.position, randomRetryMs()));
    const timer = withoutSpan(() => setInterval(() => this.#tick(stream), TICK_MS));
    const unsubscribers = parts.map((part) => this.#options.samplers[part].listen(send));
    const release = (): void => {
      this.#streams.delete(stream);
      clearInterval(timer);
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
    this.#streams.set(stream, release);
    client.output.once("close", release);
  }

  /** Checks the tokens of a user's streams again. Call it when the user's permissions or sessions have changed. */
  recheckUser(userId: string): void {
    for (const stream of this.#getUserStreams(userId)) void this.#recheckAccess(stream);
  }

  /** Ends all streams with the reason "restart", so that their clients reconnect to another gateway. */
  stop(): void {
    this.#isStopping = true;
    for (const stream of this.#streams.keys()) this.#end(stream, "restart");
  }

  #getUserStreams(userId: string): OpenStream[] {
    return [...this.#streams.keys()].filter(({ actor }) => actor.userId === userId);
  }

  #end(stream: OpenStream, reason: EndReason): void {
    this.#streams.get(stream)?.();
    stream.end(reason, randomRetryMs());
  }

  #tick(stream: OpenStream): void {
    const now = performance.now();
    stream.keepAlive(now, stream.position);
    if (stream.expiresAt <= Date.now()) this.#end(stream, "token_expired");
    else if (stream.nextCheckAt <= now) void this.#recheckAccess(stream);
  }

  async #recheckAccess(stream: OpenStream): Promise<void> {
    stream.nextCheckAt = computeNextCheckTime();
    try {
      await this.#options.authorize(stream.token);
    } catch (error) {
      if (isAppError(error) && [401, 403].includes(error.status))
        this.#end(stream, "signed_out");
      // If the check itself fails, it is retried and the stream stays open, because operators need the Overview most
      // during an outage.
      else stream.nextCheckAt = performance.now() + TICK_MS;
    }
  }
}

/**
 * Sends change events to the open streams (server-sent events) of this gateway. The events are entries of a log that
 * has the same order on all nodes, and the hub reads new entries once for all streams. Each client knows its position
 * in the log, so it can resume on any node.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Logger } from "#backbone";
import { UnavailableError } from "#backbone/basics";
import { messageOfError, withoutSpan } from "#backbone/support";
import type { Actor } from "#shared/actor";
import type { ParamsOf, ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { TooManyStreamsError } from "../errors.ts";
import { StreamsByAudience } from "./audiences.ts";
import { eventFrame, gapFrame, readyFrame } from "./frames.ts";
import {
  computeNextCheckTime,
  MAX_STREAMS_PER_USER,
  randomRetryMs,
  TICK_MS,
} from "./limits.ts";
import { OpenStream, type StreamOptions } from "./open-stream.ts";

/** The hub waits this long before it reads, so that entries which are added in quick succession are read together. */
const READ_DELAY_MS = 10;

export interface HubOptions {
  /** Reads the entries after a position from the log of changes, for all users. */
  readSince(params: ParamsOf<"stream.since">): Promise<ResultOf<"stream.since">>;
  /** Reads the entries of the log of changes that one user may see and has missed since a position. */
  readMissed(
    params: ParamsOf<"stream.missed">,
    actor: Actor,
  ): Promise<ResultOf<"stream.missed">>;
  /** Returns the token's user with their current permissions, bypassing any cache. */
  authenticate(token: string): Promise<Actor>;
  logger: Logger;
}

export class StreamHub {
  readonly #options: HubOptions;
  readonly #streams = new Set<OpenStream>();
  readonly #audiences = new StreamsByAudience();
  /**
   * The position in the log of changes up to which all entries have been sent to the streams. It is undefined while no
   * stream is open.
   */
  #position: string | undefined;
  #pendingRead: Promise<void> | undefined;
  #hasNewEntries = false;
  #isStopping = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: HubOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#streams.size;
  }

  /**
   * Adds a stream, which receives events until either side closes its connection.
   * @param after the position in the log of changes at which the client wants to resume, or undefined to start with new
   * events
   * @param startPosition the current position in the log, as returned by `prepareOpen`
   */
  open(
    options: Omit<StreamOptions, "position">,
    after: string | undefined,
    startPosition: string,
  ): void {
    const stream = new OpenStream({ ...options, position: after ?? startPosition });
    stream.nextCheckAt = computeNextCheckTime();
    this.#position ??= startPosition;
    stream.isLive = stream.position === this.#position;
    this.#streams.add(stream);
    this.#audiences.add(stream);
    options.output.once("close", () => this.#remove(stream));
    // The timer outlives the request that starts it, so it is started outside that request's trace.
    this.#timer ??= withoutSpan(() => setInterval(() => this.#tick(), TICK_MS));
    this.#write(stream, readyFrame(stream.position, randomRetryMs()));
    if (this.#isStopping) stream.end("restart", randomRetryMs());
    else void this.#catchUp(stream);
  }

  /**
   * Checks that the user may open another stream, and returns the current log position, at which a new stream starts.
   * @throws TooManyStreamsError if the user has too many open streams
   * @throws UnavailableError if the gateway is shutting down
   */
  async prepareOpen(userId: string): Promise<string> {
    if (this.#isStopping) throw new UnavailableError("This gateway is shutting down.");
    this.assertBelowStreamLimit(userId);
    return this.#position ?? (await this.#options.readSince({})).position;
  }

  /**
   * Checks that the user may open another stream. The caller must then open the stream without any `await`, or a
   * concurrent request could open a stream first and the limit would be exceeded.
   * @throws TooManyStreamsError if the user has too many open streams
   */
  assertBelowStreamLimit(userId: string): void {
    if (this.#audiences.getUserStreams(userId).length >= MAX_STREAMS_PER_USER)
      throw new TooManyStreamsError(MAX_STREAMS_PER_USER);
  }

  /**
   * Reads new entries from the log of changes, and sends them to the open streams. Call it whenever the log may have
   * grown.
   */
  wake(): void {
    if (this.#streams.size === 0) return;
    this.#hasNewEntries = true;
    this.#pendingRead ??= this.#readNewEntries()
      .catch((error: unknown) =>
        this.#options.logger.debug(`Streams wait: ${messageOfError(error)}`),
      )
      .finally(() => {
        this.#pendingRead = undefined;
        if (this.#hasNewEntries) this.wake();
      });
  }

  /** Checks the tokens of a user's streams again. Call it when the user's permissions or sessions have changed. */
  recheckUser(userId: string): void {
    for (const stream of this.#audiences.getUserStreams(userId))
      void this.#recheckAccess(stream);
  }

  /** Ends all streams with the reason "restart", so that their clients reconnect to another gateway. */
  stop(): void {
    this.#isStopping = true;
    clearInterval(this.#timer);
    for (const stream of this.#streams) stream.end("restart", randomRetryMs());
  }

  #write(stream: OpenStream, frame: string): void {
    stream.write(frame, () => void this.#catchUp(stream));
  }

  #remove(stream: OpenStream): void {
    this.#streams.delete(stream);
    this.#audiences.remove(stream);
    if (this.#streams.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#position = undefined;
  }

  async #readNewEntries(): Promise<void> {
    while (this.#hasNewEntries && this.#position !== undefined) {
      await delay(READ_DELAY_MS);
      this.#hasNewEntries = false;
      const { items, position, isMore } = await this.#options.readSince({
        after: this.#position,
      });
      if (isMore) this.#hasNewEntries = true;
      for (const item of items) this.#dispatch(item);
      // Advances the hub's position in the log, unless all streams have closed. A stream that was opened during the
      // read may already be further ahead. It gets no duplicates, because `#dispatch` skips the entries up to that
      // stream's own position.
      if (this.#streams.size > 0) this.#position = position;
    }
  }

  #dispatch({
    position,
    event,
    audience,
    within,
    changedAccessOf,
  }: ResultOf<"stream.since">["items"][number]): void {
    if (changedAccessOf !== null) this.#recheckAccessTwice(changedAccessOf);
    if (event === null) return;
    const frame = eventFrame(position, event);
    for (const stream of this.#audiences.findRecipients({ audience, within })) {
      if (!stream.isLive || stream.position >= position) continue;
      stream.position = position;
      if (!stream.topics || stream.topics.includes(event.topic))
        this.#write(stream, frame);
    }
  }

  /**
   * Sends a stream the log entries that it has missed, page by page. Once the stream has reached the hub's position in
   * the log, it is marked as live and gets new entries as they arrive.
   */
  async #catchUp(stream: OpenStream): Promise<void> {
    try {
      while (stream.isOpen && !stream.isFull && !stream.isLive) {
        const { topics, position: after, actor } = stream;
        const page = await this.#options.readMissed(
          { after, ...(topics && { topics: [...topics] }) },
          actor,
        );
        if (page.isGap) this.#write(stream, gapFrame(page.position));
        for (const { position, event } of page.items)
          this.#write(stream, eventFrame(position, event));
        stream.position = page.position;
        if (!stream.isFull && page.position >= (this.#position ?? ""))
          stream.isLive = true;
      }
    } catch {
      stream.end("unavailable", randomRetryMs());
    }
  }

  async #recheckAccess(stream: OpenStream): Promise<void> {
    stream.nextCheckAt = computeNextCheckTime();
    try {
      const actor = await this.#options.authenticate(stream.token);
      if (!this.#streams.has(stream)) return;
      this.#audiences.remove(stream);
      stream.actor = actor;
      this.#audiences.add(stream);
    } catch (error) {
      if (isAppError(error) && error.status === 401)
        stream.end("signed_out", randomRetryMs());
      else stream.nextCheckAt = performance.now() + TICK_MS;
    }
  }

  /**
   * Checks a user's permissions now, and again shortly afterwards. When a user moves in, this hub and the iam service
   * (which supplies the permissions) receive that event independently. The first check may therefore still return the
   * old permissions.
   */
  #recheckAccessTwice(userId: string): void {
    this.recheckUser(userId);
    for (const stream of this.#audiences.getUserStreams(userId))
      stream.nextCheckAt = performance.now() + TICK_MS / 2;
  }

  #tick(): void {
    const [now, wallClockNow] = [performance.now(), Date.now()];
    for (const stream of this.#streams) {
      stream.keepAlive(now, this.#position ?? stream.position);
      if (stream.expiresAt <= wallClockNow) stream.end("token_expired", randomRetryMs());
      else if (stream.nextCheckAt <= now) void this.#recheckAccess(stream);
    }
    // Reads the log on every tick, which also retries a read that has failed. Until a read succeeds, the streams get
    // only heartbeats.
    this.wake();
  }
}

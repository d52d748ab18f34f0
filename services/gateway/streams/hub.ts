/**
 * The open streams of this gateway. New entries are read once for all streams, in the order shared by all nodes. Each
 * stream remembers its position, so a client can resume on any node.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { Logger } from "#backbone";
import { UnavailableError } from "#backbone/basics";
import { messageOfError, withoutSpan } from "#backbone/support";
import type { Actor } from "#shared/actor";
import type { ParamsOf, ResultOf } from "#shared/contract";
import { isAppError } from "#shared/domain/app-error-regenerator";
import { TooManyStreamsError } from "../errors.ts";
import { Audiences } from "./audiences.ts";
import { eventFrame, gapFrame, readyFrame } from "./frames.ts";
import { MOST_PER_PERSON, nextCheck, retryMs, TICK_MS } from "./limits.ts";
import { OpenStream, type StreamOptions } from "./open-stream.ts";

/** Entries added within this time are read together, in milliseconds. */
const GATHER_MS = 10;

export interface HubOptions {
  /** New entries for all streams. */
  since(params: ParamsOf<"stream.since">): Promise<ResultOf<"stream.since">>;
  /** Missed entries of one person. */
  missed(
    params: ParamsOf<"stream.missed">,
    actor: Actor,
  ): Promise<ResultOf<"stream.missed">>;
  /** The current permissions for a token, without a cache. */
  authenticate(token: string): Promise<Actor>;
  logger: Logger;
}

export class StreamHub {
  readonly #options: HubOptions;
  readonly #streams = new Set<OpenStream>();
  readonly #audiences = new Audiences();
  /** Position up to which everything was sent. undefined without open streams. */
  #position: string | undefined;
  #reading: Promise<void> | undefined;
  #isWoken = false;
  #isStopping = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: HubOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#streams.size;
  }

  /**
   * Writes to the line until either side closes it.
   * @param after the client's position; undefined: now
   * @param from the result of `admit`
   */
  open(
    asked: Omit<StreamOptions, "position">,
    after: string | undefined,
    from: string,
  ): void {
    const stream = new OpenStream({ ...asked, position: after ?? from });
    stream.checkAt = nextCheck();
    this.#position ??= from;
    stream.isLive = stream.position === this.#position;
    this.#streams.add(stream);
    this.#audiences.add(stream);
    asked.line.once("close", () => this.#remove(stream));
    // The timer outlives the request that starts it, so it must not belong to its trace.
    this.#timer ??= withoutSpan(() => setInterval(() => this.#tick(), TICK_MS));
    this.#write(stream, readyFrame(stream.position, retryMs()));
    if (this.#isStopping) stream.end("restart", retryMs());
    else void this.#catchUp(stream);
  }

  /** @returns the starting position of a new stream @throws TooManyStreamsError, UnavailableError */
  async admit(userId: string): Promise<string> {
    if (this.#isStopping) throw new UnavailableError("This gateway is shutting down.");
    this.checkRoom(userId);
    return this.#position ?? (await this.#options.since({})).position;
  }

  /** Valid until the next `await`. @throws TooManyStreamsError */
  checkRoom(userId: string): void {
    if (this.#audiences.of(userId).length >= MOST_PER_PERSON)
      throw new TooManyStreamsError(MOST_PER_PERSON);
  }

  /** New entries may be available. */
  wake(): void {
    if (this.#streams.size === 0) return;
    this.#isWoken = true;
    this.#reading ??= this.#read()
      .catch((error: unknown) =>
        this.#options.logger.debug(`Streams wait: ${messageOfError(error)}`),
      )
      .finally(() => {
        this.#reading = undefined;
        if (this.#isWoken) this.wake();
      });
  }

  /** The permissions or sessions of a person have changed. */
  check(userId: string): void {
    for (const stream of this.#audiences.of(userId)) void this.#check(stream);
  }

  /** Clients will reconnect to other gateways. */
  stop(): void {
    this.#isStopping = true;
    clearInterval(this.#timer);
    for (const stream of this.#streams) stream.end("restart", retryMs());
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

  async #read(): Promise<void> {
    while (this.#isWoken && this.#position !== undefined) {
      await delay(GATHER_MS);
      this.#isWoken = false;
      const { items, position, isMore } = await this.#options.since({
        after: this.#position,
      });
      if (isMore) this.#isWoken = true;
      for (const item of items) this.#tell(item);
      // Streams opened during the read started at the previous position and may get entries twice; positions prevent
      // duplicates.
      if (this.#streams.size > 0) this.#position = position;
    }
  }

  #tell({
    position,
    event,
    audience,
    within,
    changedAccessOf,
  }: ResultOf<"stream.since">["items"][number]): void {
    if (changedAccessOf !== null) this.#checkTwice(changedAccessOf);
    if (event === null) return;
    const frame = eventFrame(position, event);
    for (const stream of this.#audiences.listenersOf({ audience, within })) {
      if (!stream.isLive || stream.position >= position) continue;
      stream.position = position;
      if (!stream.topics || stream.topics.includes(event.topic))
        this.#write(stream, frame);
    }
  }

  /** Reads missed entries until the stream has reached the common position. */
  async #catchUp(stream: OpenStream): Promise<void> {
    try {
      while (stream.isOpen && !stream.isFull && !stream.isLive) {
        const { topics, position: after, actor } = stream;
        const page = await this.#options.missed(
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
      stream.end("unavailable", retryMs());
    }
  }

  async #check(stream: OpenStream): Promise<void> {
    stream.checkAt = nextCheck();
    try {
      const actor = await this.#options.authenticate(stream.token);
      if (!this.#streams.has(stream)) return;
      this.#audiences.remove(stream);
      stream.actor = actor;
      this.#audiences.add(stream);
    } catch (error) {
      if (isAppError(error) && error.status === 401) stream.end("signed_out", retryMs());
      else stream.checkAt = performance.now() + TICK_MS;
    }
  }

  /** iam learns of new residencies through the same event and may be slightly behind, so the check is repeated. */
  #checkTwice(userId: string): void {
    this.check(userId);
    for (const stream of this.#audiences.of(userId))
      stream.checkAt = performance.now() + TICK_MS / 2;
  }

  #tick(): void {
    const [now, clock] = [performance.now(), Date.now()];
    for (const stream of this.#streams) {
      stream.keepAlive(now, this.#position ?? stream.position);
      if (stream.expiresAt <= clock) stream.end("token_expired", retryMs());
      else if (stream.checkAt <= now) void this.#check(stream);
    }
    // This also repeats a failed read, for as long as anybody listens. Until then, the streams get only heartbeats.
    this.wake();
  }
}

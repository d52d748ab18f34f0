/** One client's open stream of server-sent events, and that client's position in the log of changes. */
import type { Actor } from "#shared/actor";
import type { Topic } from "../../stream/contract.ts";
import { type EndReason, endFrame, heartbeatFrame } from "./frames.ts";
import type { StreamOutput } from "./stream-output.ts";

/**
 * A stream gets a heartbeat after this time without a frame. It is long enough to let phones sleep, and short enough
 * for proxies that close idle connections after 30 s.
 */
const HEARTBEAT_INTERVAL_MS = 20_000;
/** A client whose buffer stays full for this long is disconnected. */
const STALLED_CLIENT_TIMEOUT_MS = 30_000;

export interface StreamClient {
  output: StreamOutput;
  actor: Actor;
  token: string;
  /** When the access token expires, in milliseconds since 1970. It is compared with `Date.now()`. */
  expiresAt: number;
}

export interface StreamOptions extends StreamClient {
  topics: readonly Topic[] | undefined;
  position: string;
}

/** One open stream. It keeps little state, because a gateway may have thousands. */
export class OpenStream {
  readonly token: string;
  readonly expiresAt: number;
  readonly topics: readonly Topic[] | undefined;
  actor: Actor;
  /** The position in the log of changes up to which this client has been sent all its events. */
  position: string;
  /** True if the stream receives new entries as they arrive. False while it is still catching up on missed ones. */
  isLive = false;
  /** When the user's permissions are checked next, on the clock of `performance.now()`. */
  nextCheckAt = 0;
  readonly #output: StreamOutput;
  #lastWriteAt = performance.now();
  #isFull = false;

  constructor({ output, actor, token, expiresAt, topics, position }: StreamOptions) {
    this.#output = output;
    this.actor = actor;
    this.token = token;
    this.expiresAt = expiresAt;
    this.topics = topics;
    this.position = position;
  }

  get isOpen(): boolean {
    return !this.#output.writableEnded && !this.#output.destroyed;
  }

  /**
   * True while the socket's buffer is full because the client reads slowly. New events are not queued for the client
   * during that time. They are read again from the log of changes once the buffer has drained.
   */
  get isFull(): boolean {
    return this.#isFull;
  }

  /**
   * Writes a frame, unless the stream is closed.
   * @param onDrained called once the buffer has emptied, if this write has filled it
   */
  write(frame: string, onDrained: () => void): void {
    if (!this.isOpen) return;
    this.#lastWriteAt = performance.now();
    if (this.#output.write(frame) || this.#isFull) return;
    this.#isFull = true;
    this.isLive = false;
    this.#output.once("drain", () => {
      this.#isFull = false;
      onDrained();
    });
  }

  /**
   * Sends a heartbeat if one is due, and disconnects a client that has stopped reading. It is called once a second.
   * @param position the current position in the log of changes. The heartbeat reports it, unless this stream is still
   * catching up on missed events.
   */
  keepAlive(now: number, position: string): void {
    const idleMs = now - this.#lastWriteAt;
    if (this.#isFull) {
      if (idleMs > STALLED_CLIENT_TIMEOUT_MS) this.#output.destroy();
    } else if (idleMs > HEARTBEAT_INTERVAL_MS) {
      if (this.isLive) this.position = position;
      this.#lastWriteAt = now;
      this.#output.write(heartbeatFrame(this.position));
    }
  }

  end(reason: EndReason, retryMs: number): void {
    // If the client is not reading, the connection is destroyed, because waiting for it would delay a shutdown.
    if (this.#isFull) this.#output.destroy();
    else if (this.isOpen) this.#output.end(endFrame(reason, retryMs));
  }
}

/** An open stream, and the position of its client. */
import type { Actor } from "#shared/actor";
import type { Topic } from "../../stream/contract.ts";
import { type EndReason, endFrame, heartbeat } from "./frames.ts";
import type { Line } from "./line.ts";

/** Interval that does not keep phones awake, but is short enough for proxies with a timeout of 30 s. Milliseconds. */
const HEARTBEAT_MS = 20_000;
/** A client that reads nothing for this long is considered gone. Milliseconds. */
const PATIENCE_MS = 30_000;

export interface Client {
  line: Line;
  actor: Actor;
  token: string;
  /** Expiry of the token by the host's clock, in milliseconds. */
  expiresAt: number;
}

export interface StreamOptions extends Client {
  topics: readonly Topic[] | undefined;
  position: string;
}

/** Kept small, because there may be thousands. */
export class OpenStream {
  readonly token: string;
  readonly expiresAt: number;
  readonly topics: readonly Topic[] | undefined;
  actor: Actor;
  /** Everything up to this position was sent. */
  position: string;
  /** It receives new entries. Otherwise it is still catching up. */
  isLive = false;
  /** `performance.now()` */
  checkAt = 0;
  readonly #line: Line;
  #wroteAt = performance.now();
  #isFull = false;

  constructor({ line, actor, token, expiresAt, topics, position }: StreamOptions) {
    this.#line = line;
    this.actor = actor;
    this.token = token;
    this.expiresAt = expiresAt;
    this.topics = topics;
    this.position = position;
  }

  get isOpen(): boolean {
    return !this.#line.writableEnded && !this.#line.destroyed;
  }

  /** The client is slow. New entries are not buffered, but read again later. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** @param onDrained called when there is room again, if this write has filled the buffer */
  write(frame: string, onDrained: () => void): void {
    if (!this.isOpen) return;
    this.#wroteAt = performance.now();
    if (this.#line.write(frame) || this.#isFull) return;
    this.#isFull = true;
    this.isLive = false;
    this.#line.once("drain", () => {
      this.#isFull = false;
      onDrained();
    });
  }

  /** Called once a second. @param position of all live streams */
  keepAlive(now: number, position: string): void {
    const silence = now - this.#wroteAt;
    if (this.#isFull) {
      if (silence > PATIENCE_MS) this.#line.destroy();
    } else if (silence > HEARTBEAT_MS) {
      if (this.isLive) this.position = position;
      this.#wroteAt = now;
      this.#line.write(heartbeat(this.position));
    }
  }

  end(reason: EndReason, retryMs: number): void {
    // A client that does not read would hold up a shutdown.
    if (this.#isFull) this.#line.destroy();
    else if (this.isOpen) this.#line.end(endFrame(reason, retryMs));
  }
}

/**
 * Gives every request on a connection a deadline. amqplib has none, and heartbeats only show that the socket is alive.
 * A request can't be withdrawn, so the connection is ended, which fails all its requests and begins a reconnect.
 */
import type { Writable } from "node:stream";
import type { Channel, ChannelModel } from "amqplib";

/** Milliseconds. It outlasts the election of a queue's leader, during which a channel can be silent for 18 s. */
export const REPLY_TIMEOUT_MS = 30_000;
/** Silence is counted in checks, so a process that was suspended does not blame the broker. */
const CHECKS = 30;
const STALLED_AFTER_CHECKS = 5;

/** The methods of a channel that wait for a reply. */
const REQUESTS = [
  "assertExchange",
  "assertQueue",
  "bindExchange",
  "bindQueue",
  "cancel",
  "checkExchange",
  "checkQueue",
  "close",
  "consume",
  "deleteExchange",
  "deleteQueue",
  "get",
  "prefetch",
  "purgeQueue",
  "recover",
  "unbindExchange",
  "unbindQueue",
] as const satisfies readonly (keyof Channel)[];

/** A channel answers one request after the other, so its time counts from its last reply. */
interface Pending {
  requests: number;
  silentChecks: number;
}

export class Deadlines {
  readonly #pending = new Set<Pending>();

  /** @param isBlocked a broker in alarm does not read, which is back-pressure and stops the time */
  constructor(model: ChannelModel, timeoutMs: number, isBlocked: () => boolean) {
    model.createChannel = this.#guardOpening(model.createChannel.bind(model));
    model.createConfirmChannel = this.#guardOpening(
      model.createConfirmChannel.bind(model),
    );
    const timer = setInterval(() => {
      for (const one of this.#pending)
        one.silentChecks = isBlocked() ? 0 : one.silentChecks + 1;
      if (this.#isSilentFor(CHECKS))
        destroyConnection(model, new Error(`no reply for ${timeoutMs} ms`));
    }, timeoutMs / CHECKS).unref();
    model.once("close", () => clearInterval(timer));
  }

  /** A reply is unusually late. */
  get stalled(): boolean {
    return this.#isSilentFor(STALLED_AFTER_CHECKS);
  }

  #isSilentFor(checks: number): boolean {
    return [...this.#pending].some(({ silentChecks }) => silentChecks > checks);
  }

  #guardOpening<C extends Channel>(open: () => Promise<C>): () => Promise<C> {
    return async () => {
      const pending: Pending = { requests: 0, silentChecks: 0 };
      const channel = await this.#watch(pending, open());
      // amqplib's `close` never settles if the connection ends before the reply.
      const gone = new Promise<void>((resolve) => channel.once("close", () => resolve()));
      const close = channel.close.bind(channel);
      channel.close = () => Promise.race([close(), gone]);
      for (const name of REQUESTS) {
        const request = channel[name];
        Reflect.set(channel, name, (...given: unknown[]) =>
          this.#watch(pending, Reflect.apply(request, channel, given)),
        );
      }
      return channel;
    };
  }

  async #watch<T>(pending: Pending, reply: Promise<T>): Promise<T> {
    pending.requests++;
    this.#pending.add(pending);
    try {
      return await reply;
    } finally {
      pending.silentChecks = 0;
      if (--pending.requests === 0) this.#pending.delete(pending);
    }
  }
}

/** The error makes amqplib close the channels and end its heartbeat. The socket is not part of its types. */
export function destroyConnection(model: ChannelModel, error: Error): void {
  (model.connection as { stream?: Writable }).stream?.destroy(error);
}

/**
 * Adds a timeout to every request on a RabbitMQ connection. amqplib has no timeouts, and heartbeats only show that the
 * socket is alive. A single request can't be cancelled, so a timeout closes the connection. This fails all its
 * requests, and causes a reconnect.
 */
import type { Writable } from "node:stream";
import type { Channel, ChannelModel } from "amqplib";

/**
 * How long RabbitMQ may take to reply. This outlasts a quorum queue's leader election, during which a channel can be
 * silent for 18 s.
 */
export const REPLY_TIMEOUT_MS = 30_000;
/**
 * The timeout ends after this many checks by an interval timer. Checks are counted instead of elapsed time, so that
 * suspending this process does not cause a timeout.
 */
const CHECKS_PER_TIMEOUT = 30;
const STALLED_AFTER_CHECKS = 5;

/** The methods of a channel that wait for a reply from RabbitMQ. */
const REQUEST_METHODS = [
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

/**
 * The unanswered requests of one channel. RabbitMQ answers them one after the other, so the timeout restarts with each
 * reply.
 */
interface PendingRequests {
  requests: number;
  silentChecks: number;
}

export class ReplyDeadlines {
  readonly #pending = new Set<PendingRequests>();

  /**
   * @param isBlocked returns true while RabbitMQ does not read because of a memory or disk alarm. The timeout does not
   * run then.
   */
  constructor(model: ChannelModel, timeoutMs: number, isBlocked: () => boolean) {
    model.createChannel = this.#withDeadlines(model.createChannel.bind(model));
    model.createConfirmChannel = this.#withDeadlines(
      model.createConfirmChannel.bind(model),
    );
    const timer = setInterval(() => {
      for (const pending of this.#pending)
        pending.silentChecks = isBlocked() ? 0 : pending.silentChecks + 1;
      if (this.#isSilentFor(CHECKS_PER_TIMEOUT))
        destroyConnection(model, new Error(`no reply for ${timeoutMs} ms`));
    }, timeoutMs / CHECKS_PER_TIMEOUT).unref();
    model.once("close", () => clearInterval(timer));
  }

  /** Whether a reply is unusually late: by default, more than 5 seconds. */
  get stalled(): boolean {
    return this.#isSilentFor(STALLED_AFTER_CHECKS);
  }

  #isSilentFor(checks: number): boolean {
    return [...this.#pending].some(({ silentChecks }) => silentChecks > checks);
  }

  #withDeadlines<C extends Channel>(openChannel: () => Promise<C>): () => Promise<C> {
    return async () => {
      const pending: PendingRequests = { requests: 0, silentChecks: 0 };
      const channel = await this.#awaitReply(pending, openChannel());
      // `close` is made to resolve when the channel closes, because amqplib's promise never settles if the connection
      // ends before the reply.
      const channelClosed = new Promise<void>((resolve) =>
        channel.once("close", () => resolve()),
      );
      const close = channel.close.bind(channel);
      channel.close = () => Promise.race([close(), channelClosed]);
      for (const name of REQUEST_METHODS) {
        const request = channel[name];
        Reflect.set(channel, name, (...args: unknown[]) =>
          this.#awaitReply(pending, Reflect.apply(request, channel, args)),
        );
      }
      return channel;
    };
  }

  async #awaitReply<T>(pending: PendingRequests, reply: Promise<T>): Promise<T> {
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

/**
 * Destroys the connection's socket. The error makes amqplib close the channels and stop its heartbeat. The cast is
 * needed because amqplib's types omit the socket.
 */
export function destroyConnection(model: ChannelModel, error: Error): void {
  (model.connection as { stream?: Writable }).stream?.destroy(error);
}

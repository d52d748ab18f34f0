/**
 * The consumer of a service: decode -> validate -> upcast -> inbox entry, handler and its events in one transaction ->
 * ack.
 *
 *   duplicate        ack only
 *   business failure second attempt immediately, then the retry queues (1, 2, 4, 8 s), then the dead letters
 *   broken message   dead letter immediately
 *   infrastructure   pause: return all messages but one, retry that one with back-off, then resume. A message that keeps
 *                    failing while others succeed is finally treated as a business failure
 *
 * An ordered service (the option `ordered`) must not let another node handle later events while it still holds earlier ones. It
 * therefore waits out short outages without a pause, and a stop returns all its messages at once.
 */
import { stateOf } from "../amqp/delivery.ts";
import {
  decode,
  type IncomingEvent,
  type Refusal,
  type TakesUnknown,
} from "../amqp/envelope.ts";
import { metaOf } from "../amqp/message.ts";
import { misroutingOf } from "../amqp/misrouting.ts";
import type { ConsumerState } from "../amqp/pausing.ts";
import { Probing } from "../amqp/probing.ts";
import { ConfirmedPublisher } from "../amqp/publisher.ts";
import { CopySender } from "../amqp/send-copy.ts";
import { type Delivery, Subscription } from "../amqp/subscription.ts";
import type { Backbone } from "../backbone.ts";
import type { Tools } from "../contracts/tools.ts";
import {
  concernsAll,
  isInfrastructureFailure,
  messageOfError,
} from "../errors/failure.ts";
import type { Worker } from "../process/activity.ts";
import { withLogContext } from "../process/log-context.ts";
import { backOff } from "../time/back-off.ts";
import { Pause } from "../time/pause.ts";
import { Attempts } from "./attempts.ts";
import { type Limits, lingerOf, type Plan, takeNext } from "./buffer.ts";
import { Failures } from "./failures.ts";
import { foreignEventsOf } from "./foreign.ts";
import { concerns, type EventHandler, type Handlers, handlerFor } from "./handler.ts";
import { ConsumerMeter } from "./meter.ts";
import type { Work } from "./work.ts";

export interface ConsumerOptions {
  service: string;
  backbone: Backbone;
  handlers: Handlers;
  tools: Tools<string>;
}

const LIMITS: Limits = { batch: 64, shared: 2, beside: 32, singles: 32 };
/** How long a stop waits for running work, in milliseconds. */
const DRAIN_MS = 10_000;
/** How long an ordered service waits out an outage before it pauses, in milliseconds. Another node may then continue. */
const PATIENCE_MS = 60_000;

export class Consumer implements Worker {
  readonly #options: ConsumerOptions;
  readonly #attempts: Attempts;
  readonly #subscription: Subscription;
  readonly #publisher: ConfirmedPublisher;
  readonly #failures: Failures;
  readonly #handlers = new Map<string, EventHandler | undefined>();
  readonly #isForeign: TakesUnknown;
  #buffer: Work[] = [];
  /** Running work that a stop waits for: transactions, refusals, the probe. */
  #active = 0;
  #running: readonly Plan<Work>[] = [];
  #arriving: NodeJS.Immediate | undefined;
  #lingering: NodeJS.Timeout | undefined;
  readonly #pumpWithSlot = (overdue: boolean): void => this.#pump(overdue);
  readonly #probing: Probing<Work>;
  readonly #idle = new Pause();
  #endSamples: (() => void) | undefined;
  readonly #meter: ConsumerMeter;
  readonly #isOrdered: boolean;
  readonly #patience = new Pause();

  constructor(options: ConsumerOptions) {
    const { service, backbone, tools } = options;
    const { logger } = tools;
    const { connection, consuming } = backbone;
    const db = backbone.database(service);
    this.#options = options;
    this.#isForeign = foreignEventsOf(service, backbone.registry);
    this.#meter = new ConsumerMeter(backbone, service);
    this.#isOrdered = backbone.settings.ordered.includes(service);
    this.#publisher = new ConfirmedPublisher({ connection, logger });
    this.#failures = new Failures(
      service,
      db,
      new CopySender(this.#publisher, () => connection.repair()),
      backbone.settings.queues,
    );
    this.#attempts = new Attempts({
      context: { service, backbone, db, tools },
      logger,
      failures: this.#failures,
      meter: this.#meter,
      ack: (delivery) => this.#subscription.ack(delivery),
    });
    this.#subscription = new Subscription({
      connection: consuming,
      repair: () => connection.repair(),
      queue: backbone.settings.queues.main(service),
      logger,
      onDelivery: (delivery) => this.#receive(delivery),
      onLost: () => this.#onLost(),
    });
    this.#probing = new Probing<Work>({
      subscription: this.#subscription,
      prefetch: () => this.#prefetch(),
      tryAgain: async (probe) => !(await this.#attempt(probe, true)),
      toEnd: ({ delivery, state }, roundsOf) =>
        this.#failures.requeueAtEnd(delivery.message, roundsOf(state)),
      onFault: (error) => this.#fault(error),
      onResumed: () => logger.info(`${service}: consuming again.`),
    });
  }

  get state(): ConsumerState {
    return this.#probing.state;
  }

  /** Since the start. */
  get counts(): Readonly<ConsumerMeter["counts"]> {
    return this.#meter.counts;
  }

  async start(): Promise<void> {
    if (this.state !== "stopped") return;
    this.#probing.start();
    this.#options.backbone.activity.workers.add(this);
    this.#endSamples = this.#options.backbone.metrics.sample(() =>
      this.#meter.sample(this.#buffer, this.state === "paused"),
    );
    this.#publisher.start();
    this.#subscription.resume(this.#prefetch());
  }

  /** Stops consuming, waits for running work and returns the rest. */
  async stop(): Promise<void> {
    if (this.state === "stopped") return;
    this.#probing.stop();
    this.#options.backbone.activity.workers.delete(this);
    clearTimeout(this.#lingering);
    this.#endSamples?.();
    this.#patience.wake();
    if (!this.#isOrdered) {
      await this.#subscription.pause();
      this.#giveBackWaiting();
    }
    await this.#drained();
    await this.#subscription.close();
    this.#buffer = [];
    await this.#publisher.stop();
  }

  busy(): string | undefined {
    const { service } = this.#options;
    if (this.state === "paused") return `${service} has paused for an outage`;
    const types = this.#running.flatMap(({ chunk }) =>
      chunk.map(({ event }) => event.eventType),
    );
    return this.#active > 0
      ? `${service} handles ${[...new Set(types)].join(", ") || "a message"}`
      : undefined;
  }

  async waiting(): Promise<string | undefined> {
    const queue = this.#options.backbone.settings.queues.main(this.#options.service);
    const depth = await this.#subscription.depth();
    if (depth === undefined) return `${queue} has no subscription`;
    const count = depth + this.#buffer.length;
    return count > 0 ? `messages wait in ${queue}: ${count}` : undefined;
  }

  hurry(): void {
    this.#pump(true, false);
  }

  #prefetch(): number {
    return this.#options.backbone.settings.prefetch;
  }

  #receive(delivery: Delivery): void {
    if (this.state === "stopped")
      return this.#isOrdered ? undefined : this.#subscription.giveBack(delivery);
    const state = stateOf(delivery.message);
    this.#meter.received(state);
    const { registry } = this.#options.backbone;
    const decoded = decode(
      delivery.message.content,
      metaOf(delivery.message),
      registry,
      this.#isForeign,
    );
    if (!decoded.ok)
      return void this.#track(() => this.#refuse(delivery, decoded.refusal));
    const { event } = decoded;
    const misrouted = misroutingOf(event, delivery.message.fields);
    if (misrouted) return void this.#track(() => this.#refuse(delivery, misrouted));
    const since = performance.now();
    const work = { delivery, event, handler: this.#handlerOf(event), state, since };
    if (!this.#probing.takes(work)) return;
    this.#buffer.push(work);
    // Messages that arrived in the same read of the socket can then share a transaction.
    this.#arriving ??= setImmediate(() => {
      this.#arriving = undefined;
      this.#pump();
    });
  }

  #handlerOf(event: IncomingEvent): EventHandler | undefined {
    const { eventType } = event;
    if (!this.#options.backbone.registry.event(eventType)) {
      // Not cached, because there is no limit to the number of such types.
      const handler = handlerFor(this.#options.handlers, eventType);
      return handler?.foreign && concerns(handler, event) ? handler : undefined;
    }
    if (!this.#handlers.has(eventType))
      this.#handlers.set(eventType, handlerFor(this.#options.handlers, eventType));
    const handler = this.#handlers.get(eventType);
    return handler && concerns(handler, event) ? handler : undefined;
  }

  /** `isOverdue`: the first transaction does not wait for other services of the node. */
  #pump(isOverdue = false, mayLinger = true): void {
    const { slots } = this.#options.backbone;
    // The broker sends no more than the prefetch, so a larger batch would never fill.
    const full = Math.min(LIMITS.batch, this.#prefetch());
    while (this.state === "running" && this.#buffer.length > 0) {
      const lingerMs = lingerOf(this.#buffer, full, performance.now());
      if (mayLinger && lingerMs > 0) return this.#pumpAfter(lingerMs);
      const taken =
        slots.taken &&
        !isOverdue &&
        !this.#buffer.some(({ handler }) => handler?.interactive);
      const plan = takeNext(this.#buffer, this.#running, LIMITS, { taken });
      if (!plan) {
        // Work that waits for one of our own transactions is reconsidered when that ends.
        if (taken) slots.wait(this.#pumpWithSlot);
        return;
      }
      isOverdue = false;
      this.#running = [...this.#running, plan];
      void this.#track(() => this.#runPlan(plan));
    }
  }

  #pumpAfter(ms: number): void {
    clearTimeout(this.#lingering);
    this.#lingering = setTimeout(() => this.#pump(), ms);
  }

  async #track(run: () => Promise<void>): Promise<void> {
    this.#active++;
    try {
      await run();
    } catch (error) {
      this.#fault(error);
    } finally {
      this.#active--;
      if (this.#active === 0) this.#idle.wake();
      this.#pump();
    }
  }

  async #runPlan(plan: Plan<Work>): Promise<void> {
    const free = plan.kind === "shared" ? this.#options.backbone.slots.begin() : () => {};
    try {
      await this.#runChunk(plan.chunk);
    } finally {
      this.#running = this.#running.filter((one) => one !== plan);
      free();
    }
  }

  async #runChunk(chunk: readonly Work[]): Promise<void> {
    let left: readonly Work[] = chunk.filter((work) =>
      this.#subscription.isLive(work.delivery),
    );
    try {
      while (left.length > 1) left = await this.#attempts.together(left);
    } catch (error) {
      if (concernsAll(error) && !this.#isOrdered) return this.#pause(left, error);
      this.#meter.counts.fallbacks++;
    }
    for (const work of left) await this.#runOne(work);
  }

  /** Runs attempts until the message is handled, moved on, or meets an outage. */
  async #runOne(work: Work): Promise<void> {
    const since = performance.now();
    for (let tries = 0; ; tries++) {
      // The message has returned to the queue, or will at the stop. Later ones must not overtake it.
      if (
        this.#isOrdered &&
        (this.state === "stopped" || !this.#subscription.isLive(work.delivery))
      )
        return;
      if (this.state === "paused") return this.#subscription.giveBack(work.delivery);
      const away = await this.#attempt(work, tries > 0);
      if (!away) return;
      if (!this.#isOrdered || performance.now() - since > PATIENCE_MS)
        return this.#pause([work], away);
      if (tries === 0) this.#tell("waits", away);
      await this.#patience.wait(backOff(tries));
    }
  }

  /** @returns the error of an outage; undefined if the message is finished, or its failure could not be processed */
  async #attempt(work: Work, isAgain: boolean): Promise<unknown> {
    const { eventId, meta } = work.event;
    const { correlationId: requestId, traceparent } = meta;
    try {
      await withLogContext({ eventId, requestId, traceparent }, () =>
        this.#attempts.run(work, isAgain),
      );
    } catch (error) {
      if (isInfrastructureFailure(error)) return error;
      // The delivery limit bounds the repetitions.
      this.#subscription.reject(work.delivery);
      this.#fault(error);
    }
    return undefined;
  }

  async #refuse(delivery: Delivery, refusal: Refusal): Promise<void> {
    try {
      await this.#attempts.refuse(delivery, refusal);
    } catch (error) {
      // The delivery limit bounds the repetitions.
      this.#subscription.reject(delivery);
      throw error;
    }
  }

  /**
   * Pauses the consumer during an outage. One delivery stays and is retried; all others are returned once. An outage
   * therefore costs each message one delivery and no attempt.
   */
  async #pause(failed: readonly Work[], error: unknown): Promise<void> {
    if (!(await this.#probing.begin(failed))) return;
    this.#meter.counts.pauses++;
    this.#tell("paused", error);
    this.#giveBackWaiting();
    void this.#track(() => this.#probing.run());
  }

  #giveBackWaiting(): void {
    for (const { delivery } of this.#buffer.splice(0))
      this.#subscription.giveBack(delivery);
  }

  #tell(what: string, why: unknown): void {
    const { service, tools } = this.#options;
    tools.logger.warn(`${service}: ${what}, ${messageOfError(why)}`);
  }

  #fault(error: unknown): void {
    this.#options.tools.logger.error(
      `${this.#options.service}: consumer fault, ${messageOfError(error)}`,
    );
  }

  #onLost(): void {
    // The broker has already returned all of it to the queue.
    this.#buffer = [];
  }

  async #drained(): Promise<void> {
    if (this.#active > 0) await this.#idle.wait(DRAIN_MS);
  }
}

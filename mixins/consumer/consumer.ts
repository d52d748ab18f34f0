/**
 * The consumer of a service: decode -> validate -> upcast -> inbox entry, handler and its events in one transaction ->
 * ack. A failure holds up only what it must:
 *
 *   broken message, final error   nothing: a dead letter at once
 *   handler fails or times out    that event: again at once, then after 1, 2, 4 and 8 s, then a dead letter
 *   something is unavailable      that event, which waits without using up attempts or deliveries
 *   an operator pauses it         this service. What it has prefetched stays here, because a return would count as a delivery
 *   MongoDB takes no writes       this node, which pauses, and soon leaves its messages to the others
 *
 * Events wait in the retry queues. In an ordered service they wait in the buffer, where they hold up their aggregate.
 * Such a service returns its messages only all at once, so that no other node gets later ones first.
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
import type { ConsumerState } from "../amqp/probing.ts";
import { ConfirmedPublisher } from "../amqp/publisher.ts";
import { queueDepths } from "../amqp/queue-depths.ts";
import { createCopySender } from "../amqp/send-copy.ts";
import { type Delivery, Subscription } from "../amqp/subscription.ts";
import type { Backbone } from "../backbone.ts";
import type { Tools } from "../contracts/tools.ts";
import { describePause, type PauseDoc } from "../installation/pauses.ts";
import { BatchEnded } from "../mongo/batching/batch.ts";
import { HandlerTimeoutError, UnavailableError } from "../util/errors/errors.ts";
import {
  isInfrastructureFailure,
  isServiceUnavailable,
  isTransient,
  messageOfError,
} from "../util/errors/failure.ts";
import type { Worker, WorkerReport } from "../util/process/activity.ts";
import { detach } from "../util/process/async-context.ts";
import { withLogContext } from "../util/process/log-context.ts";
import { Pause } from "../util/time/pause.ts";
import { AttemptRunner } from "./attempt-runner.ts";
import { BatchBackoff } from "./batching/batch-backoff.ts";
import { ConsumerMeter } from "./consumer-meter.ts";
import { foreignEventsOf } from "./foreign-events.ts";
import { concerns, type EventHandler, type Handlers, handlerFor } from "./handler.ts";
import { buildHeartbeatReport } from "./heartbeat-report.ts";
import { MongoOutage } from "./mongo-outage.ts";
import { type Limits, lingerOf, type Plan, takeNextBatch } from "./next-batch.ts";
import { probeInbox } from "./probe-inbox.ts";
import { RetryRouter } from "./retry-router.ts";
import { isForOtherRelease } from "./skipped-events.ts";
import type { Work, WorkContext } from "./work-item.ts";

export interface ConsumerOptions {
  service: string;
  backbone: Backbone;
  handlers: Handlers;
  tools: Tools<string>;
}

const LIMITS: Limits = { batch: 64, shared: 2, beside: 32, singles: 32 };
const PLAIN_LIMITS: Limits = { ...LIMITS, batch: 1, shared: 1 };
/** How long a stop waits for running work, in milliseconds. */
const DRAIN_MS = 10_000;
/** Other work does not wait longer than this for a running transaction, in milliseconds. */
const SLOW_MS = 1_000;
/** How long an ordered service holds a message whose failure could not be processed. */
const AFTER_FAULT_S = 10;

export class Consumer implements Worker {
  readonly #options: ConsumerOptions;
  readonly #attempts: AttemptRunner;
  readonly #subscription: Subscription;
  readonly #publisher: ConfirmedPublisher;
  readonly #context: Required<WorkContext>;
  readonly #handlers = new Map<string, EventHandler | undefined>();
  readonly #isForeign: TakesUnknown;
  #buffer: Work[] = [];
  /** Running work that a stop waits for: transactions and refusals. */
  #active = 0;
  #running: readonly Plan<Work>[] = [];
  #arriving: NodeJS.Immediate | undefined;
  #lingering: NodeJS.Timeout | undefined;
  readonly #pumpWithSlot = (overdue: boolean): void => this.#pump(overdue);
  /** undefined: the consumer is stopped. */
  #outage: MongoOutage | undefined;
  readonly #backoff = new BatchBackoff();
  readonly #idle = new Pause();
  #endSamples: (() => void) | undefined;
  readonly #meter: ConsumerMeter;
  readonly #isOrdered: boolean;
  /** This is set while an operator has paused the service. The state `paused` is something else: an outage of MongoDB. */
  #pause: PauseDoc | undefined;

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
    this.#context = { service, backbone, db, tools, running: new Set() };

    this.#attempts = new AttemptRunner({
      context: this.#context,
      logger,
      router: new RetryRouter(
        this.#context,
        createCopySender(this.#publisher, connection),
      ),
      meter: this.#meter,
      ack: (delivery) => this.#subscription.ack(delivery),
      isOrdered: this.#isOrdered,
      hold: (work, seconds) => this.#hold(work, seconds),
    });
    this.#subscription = new Subscription({
      connection: consuming,
      repair: () => connection.repair(),
      queue: backbone.settings.queues.main(service),
      logger,
      onDelivery: (delivery) => this.#receive(delivery),
      onLost: () => this.#onLost(),
    });
  }

  get state(): ConsumerState {
    if (!this.#outage) return "stopped";
    return this.#outage.isOngoing ? "paused" : "running";
  }

  /** Since the start. */
  get counts(): Readonly<ConsumerMeter["counts"]> {
    return this.#meter.counts;
  }

  async start(): Promise<void> {
    if (this.state !== "stopped") return;
    this.#outage = this.#watchForOutages();
    this.#options.backbone.activity.workers.add(this);
    this.#endSamples = this.#options.backbone.metrics.sample(() =>
      this.#meter.sample(this.#buffer, this.state === "paused"),
    );
    this.#publisher.start();
    this.#pause = this.#options.backbone.pauses.find(this.#options);
    this.#subscribe();
  }

  /** Stops consuming, waits for running work and returns the rest. */
  async stop(): Promise<void> {
    if (this.state === "stopped") return;
    this.#outage?.stop();
    this.#outage = undefined;
    this.#options.backbone.activity.workers.delete(this);
    clearTimeout(this.#lingering);
    this.#endSamples?.();
    if (!this.#isOrdered) {
      await this.#subscription.pause();
      for (const { delivery } of this.#buffer.splice(0))
        this.#subscription.giveBack(delivery);
    }
    if (this.#active > 0) await this.#idle.wait(DRAIN_MS);
    for (const transaction of this.#context.running)
      transaction.abort(new UnavailableError("The consumer has stopped."));
    await this.#subscription.close();
    this.#buffer = [];
    await this.#publisher.stop();
  }

  followPauses(): void {
    const { backbone, tools, service } = this.#options;
    const [was, is] = [this.#pause, backbone.pauses.find({ service })];
    this.#pause = is;
    if (!was === !is) return;
    tools.logger.info(is ? `${describePause(is)}.` : `${service}: resumed.`);
    if (!is) this.#subscribe();
    // The node reports at once, because the answer to the operator says how many messages it still holds.
    else if (!this.#isOrdered)
      void this.#subscription.pause().then(() => backbone.reports.beat());
    // While it holds messages, it stays the active consumer, so that no other node gets later ones.
    else if (this.#buffer.length + this.#active === 0) void this.#subscription.close();
  }

  #subscribe(): void {
    if (this.#pause || this.state !== "running") return;
    this.#subscription.resume(this.#prefetch());
    this.#pump();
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
    if (this.#pause) {
      const [found] = await queueDepths(this.#options.backbone.connection, [queue]);
      const count = (found?.messages ?? 0) + this.#buffer.length;
      if (!this.#pause) return `${queue} was just resumed`;
      return count > 0
        ? `${describePause(this.#pause)}; messages wait in ${queue}: ${count}`
        : undefined;
    }
    const depth = await this.#subscription.depth();
    if (depth === undefined) return `${queue} has no subscription`;
    if (Number.isNaN(depth)) return `${queue} does not answer`;
    const count = depth + this.#buffer.length;
    return count > 0 ? `messages wait in ${queue}: ${count}` : undefined;
  }

  report(): WorkerReport {
    return {
      consumer: this.#options.service,
      isPaused: this.state === "paused",
      ...this.#meter.report(),
      ...buildHeartbeatReport(this.#buffer, this.#running, performance.now()),
    };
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
    this.#admit(delivery, state);
  }

  #admit(delivery: Delivery, state: Work["state"], hasReadRecord = false): void {
    const { registry } = this.#options.backbone;
    const decoded = decode(
      delivery.message.content,
      metaOf(delivery.message, registry.contracts.length > 0),
      registry,
      (envelope, meta) =>
        this.#isForeign(envelope, meta) ||
        isForOtherRelease(this.#context, envelope.eventType),
    );
    if (!decoded.ok && decoded.refusal.code === "UNKNOWN_TYPE" && !hasReadRecord)
      return void this.#track(() => this.#admitAfterRead(delivery, state));
    if (!decoded.ok)
      return void this.#track(() => this.#refuse(delivery, decoded.refusal));
    const { event } = decoded;
    const misrouted = misroutingOf(event, delivery.message.fields);
    if (misrouted) return void this.#track(() => this.#refuse(delivery, misrouted));
    const since = performance.now();
    const work = { delivery, event, handler: this.#handlerOf(event), state, since };
    this.#buffer.push(work);
    // Messages that arrived in the same read of the socket can then share a transaction.
    this.#arriving ??= setImmediate(() => {
      this.#arriving = undefined;
      this.#pump();
    });
  }

  /** Reads the record of releases again before an unknown type is refused, because one that knows it may just have started. */
  async #admitAfterRead(delivery: Delivery, state: Work["state"]): Promise<void> {
    // A failed read can be ignored: the event then becomes a dead letter, so it is not lost.
    await this.#options.backbone.record.refresh().catch(() => {});
    if (this.#subscription.isLive(delivery)) this.#admit(delivery, state, true);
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

  /** Starts transactions for the buffer. With `isOverdue`, the first starts even if the node's other services hold all slots. */
  #pump(isOverdue = false, mayLinger = true): void {
    const { slots, settings } = this.#options.backbone;
    const limits = settings.plain ? PLAIN_LIMITS : LIMITS;
    // The broker sends no more than the prefetch, so a larger batch would never fill.
    const full = Math.min(limits.batch, this.#prefetch());
    while (this.state === "running" && !this.#pause && this.#buffer.length > 0) {
      const now = performance.now();
      const lingerMs = lingerOf(this.#buffer, full, now);
      if (mayLinger && lingerMs > 0) return this.#pumpAfter(lingerMs);
      const taken =
        slots.taken &&
        !isOverdue &&
        !this.#buffer.some(({ handler }) => handler?.interactive);
      const plan = takeNextBatch(this.#buffer, this.#running, limits, {
        taken,
        now,
        isOrdered: this.#isOrdered,
        backoff: this.#backoff,
      });
      if (!plan) {
        // Work that waits for one of our own transactions is reconsidered when that ends.
        if (taken) slots.wait(this.#pumpWithSlot);
        return this.#pumpWhenDue(now);
      }
      isOverdue = false;
      this.#running = [...this.#running, plan];
      void detach(() => this.#track(() => this.#runPlan(plan)));
    }
  }

  #pumpWhenDue(now: number): void {
    const waits = this.#buffer.flatMap(({ dueAt = 0 }) =>
      dueAt > now ? dueAt - now : [],
    );
    if (waits.length > 0) this.#pumpAfter(Math.min(...waits));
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
    let free = plan.kind === "shared" ? this.#options.backbone.slots.begin() : undefined;
    const slow = setTimeout(() => {
      plan.kind = "single";
      free?.();
      free = undefined;
      this.#pump();
    }, SLOW_MS);
    try {
      await this.#runChunk(plan.chunk);
    } finally {
      clearTimeout(slow);
      this.#running = this.#running.filter((one) => one !== plan);
      free?.();
    }
  }

  async #runChunk(chunk: readonly Work[]): Promise<void> {
    let left: readonly Work[] = chunk.filter((work) => this.#isLive(work));
    try {
      while (left.length > 1) left = await this.#attempts.together(left);
    } catch (error) {
      if (error instanceof BatchEnded) this.#backoff.ended(error);
      else if (!(await this.#isOutage(error))) {
        this.#meter.counts.fallbacks++;
        for (const work of left) work.split = toSplitReason(error);
      }
      return this.#putBack(left);
    }
    this.#backoff.committed();
    for (const work of left) await this.#runOne(work);
  }

  async #runOne(work: Work): Promise<void> {
    const { eventId, meta } = work.event;
    const { correlationId: requestId, traceparent } = meta;
    try {
      await withLogContext({ eventId, requestId, traceparent }, () =>
        this.#attempts.run(work).catch((error: unknown) => this.#waitAfter(error, work)),
      );
    } catch (error) {
      this.#fault(error);
      if (this.#isOrdered) this.#hold(work, AFTER_FAULT_S);
      // RabbitMQ delivers the message again, but only up to the queue's delivery limit.
      else this.#subscription.reject(work.delivery);
    }
  }

  /** Decides who waits: the whole consumer, or this event. @throws the error, if waiting can't help */
  async #waitAfter(error: unknown, work: Work): Promise<void> {
    if (!isTransient(error)) throw error;
    if ((await this.#isOutage(error)) || this.state === "stopped") this.#hold(work, 0);
    else if (this.#isLive(work)) await this.#attempts.wait(work, error);
  }

  async #isOutage(error: unknown): Promise<boolean> {
    const mayBeMongo = isInfrastructureFailure(error) && !isServiceUnavailable(error);
    return mayBeMongo && (await this.#outage?.check()) === true;
  }

  #hold(work: Work, seconds: number): void {
    work.dueAt = performance.now() + seconds * 1000;
    this.#putBack([work]);
  }

  /** To the front, because the buffer has only later events of their aggregates. */
  #putBack(works: readonly Work[]): void {
    this.#buffer.unshift(...works.filter((work) => this.#isLive(work)));
  }

  #isLive({ delivery }: Work): boolean {
    return this.#subscription.isLive(delivery);
  }

  async #refuse(delivery: Delivery, refusal: Refusal): Promise<void> {
    try {
      await this.#attempts.refuse(delivery, refusal);
    } catch (error) {
      // RabbitMQ delivers the message again, but only up to the queue's delivery limit.
      this.#subscription.reject(delivery);
      throw error;
    }
  }

  /** In a short outage the node keeps its messages. In a long one it returns them once, which adds 1 to their delivery count. */
  #watchForOutages(): MongoOutage {
    const { service, tools } = this.#options;
    return new MongoOutage({
      probe: () => probeInbox(this.#context),
      onBegin: (error) => {
        this.#meter.counts.pauses++;
        tools.logger.warn(`${service}: paused, ${messageOfError(error)}`);
      },
      onLasting: () => {
        void this.#subscription.close();
        this.#onLost();
      },
      onEnd: () => {
        tools.logger.info(`${service}: consuming again.`);
        this.#subscribe();
      },
    });
  }

  #fault(error: unknown): void {
    this.#options.tools.logger.error(
      `${this.#options.service}: consumer fault, ${messageOfError(error)}`,
    );
  }

  #onLost(): void {
    // The broker has already returned all of it to the queue.
    this.#buffer = [];
    // A paused consumer unsubscribes, or it would take the messages again and lose them at each consumer timeout of RabbitMQ.
    if (this.#pause) void this.#subscription.close();
  }
}

function toSplitReason(error: unknown): NonNullable<Work["split"]> {
  if (error instanceof HandlerTimeoutError) return "timed out";
  return isServiceUnavailable(error) ? "unavailable" : "failed";
}

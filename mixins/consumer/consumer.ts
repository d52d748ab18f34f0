/**
 * Consumes the queue of one service. Each message is decoded, validated and converted to the current schema version.
 * One transaction then stores the handler's writes, the events that it publishes, and an inbox entry that marks the
 * event as handled. Finally the message is acknowledged.
 *
 * A failure delays as little as possible:
 * - An invalid message, or an error that `isFinal` accepts, becomes a dead letter immediately.
 * - If a handler fails or times out, its event is retried immediately, and then by default after 1, 2, 4 and 8 s.
 *   Then it becomes a dead letter.
 * - If a service that the handler needs is unavailable, the event waits for up to a day without using up attempts.
 * - If an operator pauses the service, its prefetched messages stay in memory, because requeuing them would count as
 *   a delivery.
 * - If MongoDB accepts no writes, this node pauses. After 10 s it requeues its messages for the other nodes.
 *
 * Events normally wait in retry queues. In a service that handles events in order, they wait in memory instead, and
 * delay the later events with the same `aggregateId`. Such a service requeues its valid messages only all at once, so
 * that no other node gets a later message first.
 */

import type { Backbone } from "../backbone.ts";
import { readDeliveryState } from "../base/amqp/delivery.ts";
import {
  decode,
  type IncomingEvent,
  type Refusal,
  type UnknownTypeFilter,
} from "../base/amqp/envelope.ts";
import { readEventMeta } from "../base/amqp/message.ts";
import { findMisrouting } from "../base/amqp/misrouting.ts";
import type { ConsumerState } from "../base/amqp/probing.ts";
import { ConfirmedPublisher } from "../base/amqp/publisher.ts";
import { queueDepths } from "../base/amqp/queue-depths.ts";
import { createCopySender } from "../base/amqp/send-copy.ts";
import { type Delivery, Subscription } from "../base/amqp/subscription.ts";
import type { ServiceTools } from "../base/contracts/tools.ts";
import { UnavailableError } from "../base/util/errors/errors.ts";
import {
  isInfrastructureFailure,
  isServiceUnavailable,
  isTransient,
  messageOfError,
} from "../base/util/errors/failure.ts";
import type { Worker, WorkerReport } from "../base/util/process/activity.ts";
import { withLogContext } from "../base/util/process/log-context.ts";
import { Pause } from "../base/util/time/pause.ts";
import { describePause, type PauseDoc } from "../installation/pauses.ts";
import { AttemptRunner } from "./attempt-runner.ts";
import { BatchScheduler } from "./batching/batch-scheduler.ts";
import { ConsumerMeter } from "./consumer-meter.ts";
import { createForeignEventFilter } from "./foreign-events.ts";
import {
  acceptsEvent,
  type EventHandler,
  findHandler,
  type Handlers,
} from "./handler.ts";
import { buildHeartbeatReport } from "./heartbeat-report.ts";
import { MongoOutage } from "./mongo-outage.ts";
import { probeInbox } from "./probe-inbox.ts";
import { RetryRouter } from "./retry-router.ts";
import { isForOtherRelease } from "./skipped-events.ts";
import type { ConsumerContext, WorkItem } from "./work-item.ts";

export interface ConsumerOptions {
  service: string;
  backbone: Backbone;
  handlers: Handlers;
  tools: ServiceTools<string>;
}

/** How long `stop` waits for running handlers before it aborts their transactions. */
const DRAIN_TIMEOUT_MS = 10_000;
/**
 * How many seconds a service that handles events in order waits before it retries a message after an internal error,
 * such as a failure to record the attempt.
 */
const DELAY_AFTER_INTERNAL_ERROR_S = 10;

export class Consumer implements Worker {
  readonly #options: ConsumerOptions;
  readonly #attemptRunner: AttemptRunner;
  readonly #subscription: Subscription;
  readonly #publisher: ConfirmedPublisher;
  readonly #context: Required<ConsumerContext>;
  readonly #handlerCache = new Map<string, EventHandler | undefined>();
  readonly #isOtherTeamsEvent: UnknownTypeFilter;
  readonly #scheduler: BatchScheduler;
  /**
   * The number of running tasks, such as transactions and the dead-lettering of invalid messages. `stop` waits for
   * them.
   */
  #activeTasks = 0;
  /** Detects MongoDB outages while the consumer runs. It is undefined while the consumer is stopped. */
  #outage: MongoOutage | undefined;
  readonly #waitForIdle = new Pause();
  #stopSampling: (() => void) | undefined;
  readonly #meter: ConsumerMeter;
  readonly #isOrdered: boolean;
  /**
   * Set while an operator has paused this consumer. This is unrelated to the state `paused`, which means that MongoDB
   * is unavailable.
   */
  #operatorPause: PauseDoc | undefined;

  constructor(options: ConsumerOptions) {
    const { service, backbone, tools } = options;
    const { logger } = tools;
    const { connection, consuming: consumerConnection } = backbone;
    const db = backbone.database(service);
    this.#options = options;
    this.#isOtherTeamsEvent = createForeignEventFilter(service, backbone.registry);
    this.#meter = new ConsumerMeter(backbone, service);
    this.#isOrdered = backbone.settings.ordered.includes(service);
    this.#publisher = new ConfirmedPublisher({ connection, logger });
    this.#context = { service, backbone, db, tools, running: new Set() };

    this.#attemptRunner = new AttemptRunner({
      context: this.#context,
      logger,
      router: new RetryRouter(
        this.#context,
        createCopySender(this.#publisher, connection),
      ),
      meter: this.#meter,
      ack: (delivery) => this.#subscription.ack(delivery),
      isOrdered: this.#isOrdered,
      delayInMemory: (item, seconds) => this.#scheduler.delay(item, seconds),
    });
    this.#scheduler = new BatchScheduler({
      backbone,
      meter: this.#meter,
      isOrdered: this.#isOrdered,
      mayStart: () => this.state === "running" && !this.#operatorPause,
      isLive: (item) => this.#isLive(item),
      isOutage: (error) => this.#isOutage(error),
      track: (task) => this.#track(task),
      runBatch: (items) => this.#attemptRunner.runBatch(items),
      runSingle: (item) => this.#runSingle(item),
    });
    this.#subscription = new Subscription({
      connection: consumerConnection,
      repair: () => connection.repair(),
      queue: backbone.settings.queues.main(service),
      logger,
      onDelivery: (delivery) => this.#receive(delivery),
      onLost: () => this.#onChannelLost(),
    });
  }

  get state(): ConsumerState {
    if (!this.#outage) return "stopped";
    return this.#outage.isOngoing ? "paused" : "running";
  }

  /** The number of messages by result, such as handled or retried, since this consumer was created. */
  get counts(): Readonly<ConsumerMeter["counts"]> {
    return this.#meter.counts;
  }

  async start(): Promise<void> {
    if (this.state !== "stopped") return;
    this.#outage = this.#watchForOutages();
    this.#options.backbone.activity.workers.add(this);
    this.#stopSampling = this.#options.backbone.metrics.sample(() =>
      this.#meter.sample(this.#scheduler.buffer, this.state === "paused"),
    );
    this.#publisher.start();
    this.#operatorPause = this.#options.backbone.pauses.find(this.#options);
    this.#subscribe();
  }

  /** Stops consuming, waits up to 10 seconds for running handlers, and requeues the remaining messages. */
  async stop(): Promise<void> {
    if (this.state === "stopped") return;
    this.#outage?.stop();
    this.#outage = undefined;
    this.#options.backbone.activity.workers.delete(this);
    this.#scheduler.stop();
    this.#stopSampling?.();
    if (!this.#isOrdered) {
      await this.#subscription.pause();
      for (const { delivery } of this.#scheduler.takeAll())
        this.#subscription.giveBack(delivery);
    }
    if (this.#activeTasks > 0) await this.#waitForIdle.wait(DRAIN_TIMEOUT_MS);
    for (const transaction of this.#context.running)
      transaction.abort(new UnavailableError("The consumer has stopped."));
    await this.#subscription.close();
    this.#scheduler.takeAll();
    await this.#publisher.stop();
  }

  /** Stops or resumes consuming if an operator has paused or resumed this service since the last call. */
  followPauses(): void {
    const { backbone, tools, service } = this.#options;
    const [previousPause, currentPause] = [
      this.#operatorPause,
      backbone.pauses.find({ service }),
    ];
    this.#operatorPause = currentPause;
    if (!previousPause === !currentPause) return;
    tools.logger.info(
      currentPause ? `${describePause(currentPause)}.` : `${service}: resumed.`,
    );
    if (!currentPause) this.#subscribe();
    // After unsubscribing, write this node's status report to MongoDB immediately. The operator's pause command reads
    // it to show how many unacknowledged messages the node still has.
    else if (!this.#isOrdered)
      void this.#subscription.pause().then(() => backbone.reports.beat());
    // A service that handles events in order stays subscribed while it holds messages, so that no other node gets the
    // later messages first.
    else if (this.#scheduler.buffer.length + this.#activeTasks === 0)
      void this.#subscription.close();
  }

  #subscribe(): void {
    if (this.#operatorPause || this.state !== "running") return;
    this.#subscription.resume(this.#options.backbone.settings.prefetch);
    this.#scheduler.dispatch();
  }

  /** Describes what the consumer is working on, or returns undefined if it is idle. */
  busy(): string | undefined {
    const { service } = this.#options;
    if (this.state === "paused") return `${service} has paused for an outage`;
    const types = this.#scheduler.runningBatches.flatMap(({ items }) =>
      items.map(({ event }) => event.eventType),
    );
    return this.#activeTasks > 0
      ? `${service} handles ${[...new Set(types)].join(", ") || "a message"}`
      : undefined;
  }

  /** Describes the messages that are still waiting for this consumer, or returns undefined if there are none. */
  async waiting(): Promise<string | undefined> {
    const queue = this.#options.backbone.settings.queues.main(this.#options.service);
    if (this.#operatorPause) {
      const [queueDepth] = await queueDepths(this.#options.backbone.connection, [queue]);
      const count = (queueDepth?.messages ?? 0) + this.#scheduler.buffer.length;
      if (!this.#operatorPause) return `${queue} was just resumed`;
      return count > 0
        ? `${describePause(this.#operatorPause)}; messages wait in ${queue}: ${count}`
        : undefined;
    }
    const depth = await this.#subscription.depth();
    if (depth === undefined) return `${queue} has no subscription`;
    if (Number.isNaN(depth)) return `${queue} does not answer`;
    const count = depth + this.#scheduler.buffer.length;
    return count > 0 ? `messages wait in ${queue}: ${count}` : undefined;
  }

  listRetryTimes(): number[] {
    const now = this.#options.backbone.retryClock();
    return this.#scheduler.buffer.flatMap(({ dueAt = 0 }) => (dueAt > now ? dueAt : []));
  }

  report(): WorkerReport {
    return {
      consumer: this.#options.service,
      isPaused: this.state === "paused",
      ...this.#meter.report(),
      ...buildHeartbeatReport(
        this.#scheduler.buffer,
        this.#scheduler.runningBatches,
        performance.now(),
      ),
    };
  }

  /** Starts the buffered messages now, without waiting for a larger batch. */
  hurry(): void {
    this.#scheduler.dispatch(true, false);
  }

  #receive(delivery: Delivery): void {
    if (this.state === "stopped")
      return this.#isOrdered ? undefined : this.#subscription.giveBack(delivery);
    const state = readDeliveryState(delivery.message);
    this.#meter.onReceived(state);
    this.#decodeAndBuffer(delivery, state);
  }

  #decodeAndBuffer(
    delivery: Delivery,
    state: WorkItem["state"],
    hasReloadedReleases = false,
  ): void {
    const { registry } = this.#options.backbone;
    const decoded = decode(
      delivery.message.content,
      readEventMeta(delivery.message, registry.contracts.length > 0),
      registry,
      (envelope, meta) =>
        this.#isOtherTeamsEvent(envelope, meta) ||
        isForOtherRelease(this.#context, envelope.eventType),
    );
    if (!decoded.ok && decoded.refusal.code === "UNKNOWN_TYPE" && !hasReloadedReleases)
      return void this.#track(() => this.#reloadReleasesAndDecode(delivery, state));
    if (!decoded.ok)
      return void this.#track(() => this.#deadLetterInvalid(delivery, decoded.refusal));
    const { event } = decoded;
    const misrouting = findMisrouting(event, delivery.message.fields);
    if (misrouting)
      return void this.#track(() => this.#deadLetterInvalid(delivery, misrouting));
    const receivedAt = performance.now();
    const item = {
      delivery,
      event,
      handler: this.#findHandler(event),
      state,
      receivedAt,
      timing: { handlerMs: 0 },
    };
    this.#scheduler.add(item);
  }

  /**
   * Reloads from MongoDB which versions (releases) of the services are running, and decodes the message again. Its
   * event type is unknown here, but a newer release that handles it may just have started.
   */
  async #reloadReleasesAndDecode(
    delivery: Delivery,
    state: WorkItem["state"],
  ): Promise<void> {
    // A failed reload is ignored. The event's type then stays unknown, so the event becomes a dead letter and is not
    // lost.
    await this.#options.backbone.record.refresh().catch(() => {});
    if (this.#subscription.isLive(delivery)) this.#decodeAndBuffer(delivery, state, true);
  }

  #findHandler(event: IncomingEvent): EventHandler | undefined {
    const { eventType } = event;
    if (!this.#options.backbone.registry.event(eventType)) {
      // The handler is not cached, because other applications can send any number of undeclared event types.
      const handler = findHandler(this.#options.handlers, eventType);
      return handler?.foreign && acceptsEvent(handler, event) ? handler : undefined;
    }
    if (!this.#handlerCache.has(eventType))
      this.#handlerCache.set(eventType, findHandler(this.#options.handlers, eventType));
    const handler = this.#handlerCache.get(eventType);
    return handler && acceptsEvent(handler, event) ? handler : undefined;
  }

  async #track(run: () => Promise<void>): Promise<void> {
    this.#activeTasks++;
    try {
      await run();
    } catch (error) {
      this.#logInternalError(error);
    } finally {
      this.#activeTasks--;
      if (this.#activeTasks === 0) this.#waitForIdle.wake();
      this.#scheduler.dispatch();
    }
  }

  async #runSingle(item: WorkItem): Promise<void> {
    const { eventId, meta } = item.event;
    const { correlationId: requestId, traceparent } = meta;
    try {
      await withLogContext({ eventId, requestId, traceparent }, () =>
        this.#attemptRunner
          .run(item)
          .catch((error: unknown) => this.#waitIfTransient(error, item)),
      );
    } catch (error) {
      this.#logInternalError(error);
      if (this.#isOrdered) this.#scheduler.delay(item, DELAY_AFTER_INTERNAL_ERROR_S);
      // The rejected message is requeued. RabbitMQ dead-letters it when it reaches the queue's delivery limit.
      else this.#subscription.reject(item.delivery);
    }
  }

  /**
   * Keeps the event for later after a temporary error. If MongoDB is unavailable, the whole consumer waits. Otherwise
   * only this event is postponed.
   * @throws the error if it is not temporary
   */
  async #waitIfTransient(error: unknown, item: WorkItem): Promise<void> {
    if (!isTransient(error)) throw error;
    if ((await this.#isOutage(error)) || this.state === "stopped")
      this.#scheduler.delay(item, 0);
    else if (this.#isLive(item)) await this.#attemptRunner.postpone(item, error);
  }

  async #isOutage(error: unknown): Promise<boolean> {
    const mayBeMongo = isInfrastructureFailure(error) && !isServiceUnavailable(error);
    return mayBeMongo && (await this.#outage?.check()) === true;
  }

  #isLive({ delivery }: WorkItem): boolean {
    return this.#subscription.isLive(delivery);
  }

  async #deadLetterInvalid(delivery: Delivery, refusal: Refusal): Promise<void> {
    try {
      await this.#attemptRunner.deadLetterInvalid(delivery, refusal);
    } catch (error) {
      // The rejected message is requeued. RabbitMQ dead-letters it when it reaches the queue's delivery limit.
      this.#subscription.reject(delivery);
      throw error;
    }
  }

  /**
   * Creates the detector for MongoDB outages. During a short outage, the node keeps its messages. After 10 seconds, it
   * requeues them once for other nodes, which adds 1 to their delivery count.
   */
  #watchForOutages(): MongoOutage {
    const { service, tools } = this.#options;
    return new MongoOutage({
      probe: () => probeInbox(this.#context),
      onBegin: (error) => {
        this.#meter.counts.pauses++;
        tools.logger.warn(`${service}: paused, ${messageOfError(error)}`);
      },
      onLongOutage: () => {
        void this.#subscription.close();
        this.#onChannelLost();
      },
      onEnd: () => {
        tools.logger.info(`${service}: consuming again.`);
        this.#subscribe();
      },
    });
  }

  #logInternalError(error: unknown): void {
    this.#options.tools.logger.error(
      `${this.#options.service}: consumer fault, ${messageOfError(error)}`,
    );
  }

  #onChannelLost(): void {
    // The buffer is dropped, because RabbitMQ requeues all unacknowledged messages of a closed channel.
    this.#scheduler.takeAll();
    // If an operator has paused this consumer, close the subscription so that it does not resubscribe. Otherwise it
    // would receive the messages again without handling them, and RabbitMQ would requeue them at every consumer
    // timeout.
    if (this.#operatorPause) void this.#subscription.close();
  }
}

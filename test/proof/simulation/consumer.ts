/**
 * Simulates a consumer process. The decisions come from the real `takeNextBatch`, `deliverySteps` and `postponeSteps`,
 * and this class executes them against the simulated database and broker.
 */

import { deadLetterQueueName, HEADER, mainQueueName } from "#backbone/operations";
import { readDeliveryState } from "../../../mixins/base/amqp/delivery.ts";
import type { OutgoingMessage } from "../../../mixins/base/amqp/message.ts";
import { RETRY_DELAYS_S, retryQueueName } from "../../../mixins/base/amqp/names.ts";
import {
  type BatchPlan,
  type Candidate,
  takeNextBatch,
} from "../../../mixins/consumer/batching/next-batch.ts";
import type {
  DeliveryStep,
  DeliverySteps,
} from "../../../mixins/consumer/delivery-steps.ts";
import type { QueuedMessage } from "./broker.ts";
import { parseEventKind } from "./events.ts";
import { Violation } from "./invariant-checker.ts";
import type { Action, Caller } from "./network.ts";
import { SimPublisher } from "./publisher.ts";
import type { DeliveredEvent, TransactionResult } from "./services.ts";
import type { World } from "./world.ts";

const PREFETCH = 3;
/**
 * The `dueAt` of a message that the consumer holds for a later retry. A separate simulation step makes the message due.
 */
const NOT_DUE = Number.POSITIVE_INFINITY;
const BATCH_LIMITS = {
  maxBatchSize: 2,
  maxSharedBatches: 2,
  minParallelBatchSize: 1,
  maxSingles: 2,
};

/** A message that the consumer has received and not yet acked. */
interface Delivery extends Candidate {
  queued: QueuedMessage;
  channel: object;
  deliveredEvent: DeliveredEvent;
  state: ReturnType<typeof readDeliveryState>;
  /** Whether a copy of the message was sent to a retry queue. */
  isRetried: boolean;
}

/** The result of a step if MongoDB did not respond. */
const DATABASE_DOWN = Symbol("away");
/** The result of an attempt if a called service is unavailable, or if the transaction conflicts with another one. */
const UNAVAILABLE = Symbol("unavailable");
/** The result if the dead-letter queue has not accepted the message's copy. The original is then requeued or held. */
const REJECTED = Symbol("rejected");

export function toDeliveredEvent({ options }: OutgoingMessage): DeliveredEvent {
  const headers = (options.headers ?? {}) as Record<string, unknown>;
  return {
    eventId: String(options.messageId),
    kind: parseEventKind(String(options.type)),
    episode: (headers[HEADER.episode] as number | undefined) ?? 1,
    attempts: (headers[HEADER.attempt] as number | undefined) ?? 0,
    firstFailedAt: headers[HEADER.firstFailedAt] as string | undefined,
    deadLetter: headers[HEADER.deadLetter] as string | undefined,
  };
}

/** Assigns an event to one of two aggregates (the objects that events are about), by the last byte of its body. */
const getAggregateId = ({ message }: QueuedMessage): string =>
  String((message.content.at(-1) ?? 0) % 2);

export class SimConsumer implements Caller {
  incarnation = 0;
  isUp = true;
  isFrozen = false;
  readonly #world: World;
  readonly #service: string;
  #publisher: SimPublisher;
  readonly #isOrdered: boolean;
  #isPaused = false;
  #channel: object | undefined;
  #unacked: Delivery[] = [];
  #buffer: Delivery[] = [];
  #running: readonly BatchPlan<Delivery>[] = [];
  #isProbing = false;

  constructor(world: World, service: string, isOrdered = false) {
    this.#world = world;
    this.#service = service;
    this.#publisher = this.#createPublisher();
    this.#isOrdered = isOrdered;
  }

  /** Describes the consumer's unfinished work, or is undefined if there is none. */
  get pendingWork(): string | undefined {
    if (this.#unacked.length > 0) return `${this.#service} holds ${this.#unacked.length}`;
    if (this.#running.length > 0) return `${this.#service} is at work`;
    return this.#isPaused ? `${this.#service} is paused` : undefined;
  }

  #createPublisher(): SimPublisher {
    return new SimPublisher(this.#world.broker, this.#world.parts.unconfirmed(), 100);
  }

  actions(): Action[] {
    if (!this.isUp)
      return [{ name: "start consumer", weight: 3, run: () => this.#start() }];
    if (this.isFrozen)
      return [{ name: "wake consumer", weight: 3, run: () => this.#setFrozen(false) }];
    const actions: Action[] = [
      { name: "kill consumer", weight: 1, isFault: true, run: () => this.crash() },
      {
        name: "stop consumer",
        weight: 1,
        isFault: true,
        run: () => this.#setFrozen(true),
      },
      ...this.#publisher.actions(),
    ];
    if (!this.#channel && !this.#isPaused)
      actions.push({ name: "subscribe", weight: 4, run: () => this.#subscribe() });
    // This step also covers a consumer that closes its channel on purpose, as it does after a long outage.
    if (this.#channel)
      actions.push({
        name: "consumer's channel lost",
        weight: 1,
        isFault: true,
        run: () => this.#loseChannel(),
      });
    if (this.#canReceive)
      actions.push({ name: "deliver", weight: 6, run: () => this.#receive() });
    if (this.#canStartBatch)
      actions.push({ name: "pump", weight: 6, run: () => this.#startBatch() });
    if (this.#isPaused && !this.#isProbing)
      actions.push({ name: "probe", weight: 4, run: () => this.#probeDatabase() });
    const heldItem = this.#buffer.find(({ dueAt }) => dueAt === NOT_DUE);
    if (heldItem)
      actions.push({
        name: "held message is due",
        weight: 3,
        run: () => this.#setDue(heldItem),
      });
    return actions;
  }

  crash(): void {
    this.#publisher.stop(this.#world.randomInt(3));
    this.#requeue();
    this.incarnation++;
    this.isUp = false;
    this.isFrozen = false;
    this.#channel = undefined;
    this.#unacked = [];
    this.#buffer = [];
    this.#running = [];
    this.#isProbing = false;
  }

  #start(): void {
    this.isUp = true;
    this.#publisher = this.#createPublisher();
    this.#isPaused = false;
  }
  #setDue(item: Delivery): void {
    item.dueAt = 0;
  }
  #setFrozen(isFrozen: boolean): void {
    this.isFrozen = isFrozen;
  }
  #subscribe(): void {
    this.#channel = {};
  }
  /**
   * Makes the broker requeue all unacked messages. Running handlers and writes continue, so they may overlap with the
   * redelivery.
   */
  #requeue(): void {
    if (!this.#channel) return;
    const runningItems = this.#unacked.filter((item) => !this.#buffer.includes(item));
    for (const { deliveredEvent: event } of runningItems)
      this.#world.checker.recordOverlap(this.#service, event.eventId, event.episode);
    this.#world.broker.requeue(this.#channel);
  }
  #loseChannel(): void {
    this.#requeue();
    this.#channel = undefined;
    this.#unacked = [];
    this.#buffer = [];
  }

  get #nextReadyMessage(): QueuedMessage | undefined {
    return this.#world.broker
      .queue(mainQueueName(this.#service))
      .find(({ heldBy }) => heldBy === undefined);
  }
  get #canReceive(): boolean {
    return (
      this.#channel !== undefined &&
      this.#unacked.length < PREFETCH &&
      this.#nextReadyMessage !== undefined
    );
  }

  #receive(): void {
    const queued = this.#nextReadyMessage as QueuedMessage;
    const channel = this.#channel as object;
    queued.heldBy = channel;
    const event = toDeliveredEvent(queued.message);
    const headers = {
      ...queued.message.options.headers,
      [HEADER.deliveryCount]: queued.deliveryCount,
    };
    const state = readDeliveryState({ properties: { headers } } as never);
    const schedulingInfo = {
      event: { meta: this.#isOrdered ? { aggregateId: getAggregateId(queued) } : {} },
      handler: { batch: event.kind !== "chain" },
      state,
    };
    const item: Delivery = {
      ...schedulingInfo,
      queued,
      channel,
      deliveredEvent: event,
      isRetried: false,
    };
    this.#unacked.push(item);
    this.#buffer.push(item);
  }

  get #canStartBatch(): boolean {
    return (
      !this.#isPaused &&
      takeNextBatch([...this.#buffer], this.#running, BATCH_LIMITS, {
        isOrdered: this.#isOrdered,
      }) !== undefined
    );
  }

  #startBatch(): void {
    const plan = takeNextBatch(this.#buffer, this.#running, BATCH_LIMITS, {
      isOrdered: this.#isOrdered,
      random: () => this.#world.randomInt(100) / 100,
    });
    if (!plan) return;
    this.#running = [...this.#running, plan];
    const chunk = plan.items.filter((item) => this.#isOnCurrentChannel(item));
    const done = (): void => {
      this.#running = this.#running.filter((runningPlan) => runningPlan !== plan);
    };
    if (this.#isOrdered) this.#checkOrder(chunk);
    const [singleItem] = chunk;
    if (chunk.length > 1) this.#handleBatch(chunk, done);
    else if (singleItem) this.#handle(singleItem, done);
    else done();
  }

  /**
   * Checks that each event of the batch is the oldest unfinished event of its aggregate in the broker's queues
   * (invariant I11).
   */
  #checkOrder(chunk: readonly Delivery[]): void {
    const { broker } = this.#world;
    const unfinished = [
      ...RETRY_DELAYS_S.flatMap((seconds) =>
        broker.queue(retryQueueName(this.#service, seconds)),
      ),
      ...broker.queue(mainQueueName(this.#service)),
    ];
    for (const { queued, deliveredEvent: event } of chunk) {
      const firstIndex = unfinished.findIndex(
        (message) => getAggregateId(message) === getAggregateId(queued),
      );
      if (unfinished.splice(firstIndex, 1)[0] !== queued)
        throw new Violation(`I11: ${event.eventId} overtakes an event of its aggregate`);
    }
  }

  #handleBatch(chunk: Delivery[], done: () => void): void {
    const returnToBuffer = (): void => {
      if (!this.#isPaused) for (const item of chunk) item.splitReason = "failed";
      this.#returnToBuffer(chunk);
      done();
    };
    this.#transaction(chunk, (result) => {
      if (result === DATABASE_DOWN) return this.#probeDatabase(returnToBuffer);
      if (result !== "done") return returnToBuffer();
      for (const item of chunk) this.#ack(item);
      done();
    });
  }

  #transaction(
    items: readonly Delivery[],
    respond: (result: TransactionResult | typeof DATABASE_DOWN) => void,
  ): void {
    const { network, services } = this.#world;
    const events = items.map(({ deliveredEvent: event }) => event);
    network.request<TransactionResult>(
      this,
      () => services.transaction(this.#service, events),
      respond,
      () => respond(DATABASE_DOWN),
    );
  }

  #handle(item: Delivery, done: () => void): void {
    const rules = { isOrdered: this.#isOrdered };
    const steps = this.#world.parts.deliverySteps(
      item.state,
      item.dueAt !== undefined,
      rules,
    );
    this.#runSteps(item, steps, undefined, done);
  }

  #waitAndRetry(item: Delivery, done: () => void): void {
    if (this.#isPaused || !this.#isOnCurrentChannel(item)) {
      this.#hold(item, 0);
      return done();
    }
    const steps = this.#world.parts.waitingSteps(item.state, {
      isOrdered: this.#isOrdered,
    });
    this.#runSteps(item, steps, undefined, done);
  }

  #runSteps(
    item: Delivery,
    steps: DeliverySteps,
    stepResult: unknown,
    done: () => void,
  ): void {
    const next = steps.next(stepResult);
    if (next.done) return done();
    this.#executeStep(item, next.value, (result) => {
      if (result === DATABASE_DOWN)
        return this.#probeDatabase(() => this.#waitAndRetry(item, done));
      if (result === UNAVAILABLE) return this.#waitAndRetry(item, done);
      if (result !== REJECTED) return this.#runSteps(item, steps, result, done);
      if (this.#isOrdered) this.#hold(item, NOT_DUE);
      else this.#requeueItem(item);
      done();
    });
  }

  #executeStep(
    item: Delivery,
    step: DeliveryStep,
    respond: (result: unknown) => void,
  ): void {
    const { network, services } = this.#world;
    const { deliveredEvent: event } = item;
    const onDatabaseDown = (): void => respond(DATABASE_DOWN);
    switch (step.do) {
      case "look up":
        return network.request(
          this,
          () => ({
            attempts: services.getFailureCount(
              this.#service,
              event.eventId,
              event.episode,
            ),
            error: undefined,
          }),
          respond,
          onDatabaseDown,
        );
      case "attempt":
        if (this.#world.rollForConflict()) return respond(UNAVAILABLE);
        return this.#transaction([item], (result) =>
          respond(result === DATABASE_DOWN ? DATABASE_DOWN : { kind: result }),
        );
      case "record":
        return network.request(
          this,
          () => services.recordFailure(this.#service, event),
          respond,
          onDatabaseDown,
        );
      case "move on":
        return this.#forwardFailed(item, step, respond);
      case "postpone": {
        const queue = retryQueueName(this.#service, step.seconds);
        return this.#publishCopy(
          item,
          queue,
          { [HEADER.waitedMs]: step.waitedMs },
          (isConfirmed) => {
            item.isRetried = isConfirmed;
            respond(isConfirmed ? undefined : "refused");
          },
        );
      }
      case "hold":
        Object.assign(item.state, step.state);
        this.#hold(item, NOT_DUE);
        return respond(undefined);
      case "ack":
        this.#ack(item);
        return respond(undefined);
    }
  }

  #forwardFailed(
    item: Delivery,
    { step, attempt }: Extract<DeliveryStep, { do: "move on" }>,
    respond: (result: unknown) => void,
  ): void {
    const isRetry = step.kind === "delay";
    const queue = isRetry
      ? retryQueueName(this.#service, step.seconds)
      : deadLetterQueueName(this.#service);
    item.isRetried = isRetry;
    const failure = {
      [HEADER.attempt]: attempt,
      [HEADER.firstFailedAt]: new Date(0).toISOString(),
    };
    const refusal = isRetry ? "refused" : REJECTED;
    this.#publishCopy(item, queue, failure, (isConfirmed) =>
      respond(isConfirmed ? undefined : refusal),
    );
  }

  #publishCopy(
    { queued: { message } }: Delivery,
    queue: string,
    headers: Record<string, unknown>,
    done: (isConfirmed: boolean) => void,
  ): void {
    const delivery = { content: message.content, properties: message.options as never };
    const steps = this.#world.parts.copySteps(queue, delivery, headers);
    const runNextStep = (outcome?: unknown): void => {
      const next = steps.next(outcome);
      if (next.done) done(next.value === undefined);
      else if (next.value.do === "publish")
        this.#publisher.publish(next.value.copy, runNextStep);
      else runNextStep();
    };
    runNextStep();
  }

  /**
   * Tests the database with a request that belongs to no event. The consumer pauses if the request fails, and resumes
   * if it succeeds.
   */
  #probeDatabase(onResult?: () => void): void {
    this.#isProbing = true;
    const finishWith = (isPaused: boolean) => (): void => {
      this.#isProbing = false;
      this.#isPaused = isPaused;
      onResult?.();
    };
    this.#world.network.request(
      this,
      () => undefined,
      finishWith(false),
      finishWith(true),
    );
  }

  #hold(item: Delivery, dueAt: number): void {
    item.dueAt = dueAt;
    this.#returnToBuffer([item]);
  }

  #returnToBuffer(items: readonly Delivery[]): void {
    this.#buffer.unshift(...items.filter((item) => this.#isOnCurrentChannel(item)));
  }

  #isOnCurrentChannel({ channel }: Delivery): boolean {
    return channel === this.#channel;
  }

  #ack(item: Delivery): void {
    if (!this.#isOnCurrentChannel(item)) return;
    this.#unacked = this.#unacked.filter((otherItem) => otherItem !== item);
    this.#world.broker.remove(mainQueueName(this.#service), item.queued);
    const { eventId, episode } = item.deliveredEvent;
    if (item.isRetried) this.#world.checker.recordRetry(this.#service, eventId, episode);
  }

  #requeueItem(item: Delivery): void {
    if (!this.#isOnCurrentChannel(item)) return;
    this.#unacked = this.#unacked.filter((otherItem) => otherItem !== item);
    this.#world.broker.requeueMessage(mainQueueName(this.#service), item.queued);
  }
}

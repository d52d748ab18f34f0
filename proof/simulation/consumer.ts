/** A consumer process: it carries out what the real `takeNextBatch`, `deliverySteps` and `waitingSteps` decide. */

import { deadLetterQueueName, HEADER, mainQueueName } from "#backbone/operations";
import { readDeliveryState } from "../../mixins/amqp/delivery.ts";
import type { OutgoingMessage } from "../../mixins/amqp/message.ts";
import { RETRY_DELAYS_S, retryQueueName } from "../../mixins/amqp/names.ts";
import type {
  DeliveryStep,
  DeliverySteps,
} from "../../mixins/consumer/delivery-steps.ts";
import {
  type BatchPlan,
  type Candidate,
  takeNextBatch,
} from "../../mixins/consumer/next-batch.ts";
import type { Stored } from "./broker.ts";
import { kindOf } from "./events.ts";
import { Violation } from "./ledger.ts";
import type { Action, Caller } from "./network.ts";
import { Publishing } from "./publishing.ts";
import type { Committed, Delivered } from "./services.ts";
import type { World } from "./world.ts";

const PREFETCH = 3;
/** A held message waits until an action makes it due. */
const LATER = Number.POSITIVE_INFINITY;
const LIMITS = { batch: 2, shared: 2, beside: 1, singles: 2 };

/** A delivery being processed. */
interface Item extends Candidate {
  stored: Stored;
  channel: object;
  work: Delivered;
  state: ReturnType<typeof readDeliveryState>;
  /** A copy of it waits in a queue. */
  isRetried: boolean;
}

/** MongoDB did not answer. */
const AWAY = Symbol("away");
/** A called service is unavailable, or another transaction is in the way. */
const UNAVAILABLE = Symbol("unavailable");
/** No queue takes the copy, so the delivery returns to its own. */
const REJECTED = Symbol("rejected");

export function deliveredOf({ options }: OutgoingMessage): Delivered {
  const headers = (options.headers ?? {}) as Record<string, unknown>;
  return {
    eventId: String(options.messageId),
    kind: kindOf(String(options.type)),
    episode: (headers[HEADER.episode] as number | undefined) ?? 1,
    attempts: (headers[HEADER.attempt] as number | undefined) ?? 0,
    firstFailedAt: headers[HEADER.firstFailedAt] as string | undefined,
    deadLetter: headers[HEADER.deadLetter] as string | undefined,
  };
}

/** There are two aggregates. */
const toAggregate = ({ message }: Stored): string =>
  String((message.content.at(-1) ?? 0) % 2);

export class SimConsumer implements Caller {
  life = 0;
  up = true;
  asleep = false;
  readonly #world: World;
  readonly #service: string;
  #publishing: Publishing;
  readonly #isOrdered: boolean;
  #isPaused = false;
  #channel: object | undefined;
  #held: Item[] = [];
  #buffer: Item[] = [];
  #running: readonly BatchPlan<Item>[] = [];
  #isProbing = false;

  constructor(world: World, service: string, isOrdered = false) {
    this.#world = world;
    this.#service = service;
    this.#publishing = this.#newPublishing();
    this.#isOrdered = isOrdered;
  }

  /** What it is busy with; undefined: nothing. */
  get busy(): string | undefined {
    if (this.#held.length > 0) return `${this.#service} holds ${this.#held.length}`;
    if (this.#running.length > 0) return `${this.#service} is at work`;
    return this.#isPaused ? `${this.#service} is paused` : undefined;
  }

  #newPublishing(): Publishing {
    return new Publishing(this.#world.broker, this.#world.parts.unconfirmed(), 100);
  }

  actions(): Action[] {
    if (!this.up)
      return [{ name: "start consumer", weight: 3, run: () => this.#start() }];
    if (this.asleep)
      return [{ name: "wake consumer", weight: 3, run: () => this.#sleep(false) }];
    const found: Action[] = [
      { name: "kill consumer", weight: 1, fault: true, run: () => this.crash() },
      { name: "stop consumer", weight: 1, fault: true, run: () => this.#sleep(true) },
      ...this.#publishing.actions(),
    ];
    if (!this.#channel && !this.#isPaused)
      found.push({ name: "subscribe", weight: 4, run: () => this.#subscribe() });
    // A consumer also closes it by itself, after a long outage.
    if (this.#channel)
      found.push({
        name: "consumer's channel lost",
        weight: 1,
        fault: true,
        run: () => this.#lose(),
      });
    if (this.#canReceive)
      found.push({ name: "deliver", weight: 6, run: () => this.#receive() });
    if (this.#canPump) found.push({ name: "pump", weight: 6, run: () => this.#pump() });
    if (this.#isPaused && !this.#isProbing)
      found.push({ name: "probe", weight: 4, run: () => this.#probe() });
    const waiting = this.#buffer.find(({ dueAt }) => dueAt === LATER);
    if (waiting)
      found.push({
        name: "held message is due",
        weight: 3,
        run: () => this.#setDue(waiting),
      });
    return found;
  }

  crash(): void {
    this.#publishing.stop(this.#world.roll(3));
    this.#requeue();
    this.life++;
    this.up = false;
    this.asleep = false;
    this.#channel = undefined;
    this.#held = [];
    this.#buffer = [];
    this.#running = [];
    this.#isProbing = false;
  }

  #start(): void {
    this.up = true;
    this.#publishing = this.#newPublishing();
    this.#isPaused = false;
  }
  #setDue(item: Item): void {
    item.dueAt = 0;
  }
  #sleep(asleep: boolean): void {
    this.asleep = asleep;
  }
  #subscribe(): void {
    this.#channel = {};
  }
  /** Requeues all deliveries. Running handlers and writes in flight continue, and may overlap with the redelivery. */
  #requeue(): void {
    if (!this.#channel) return;
    const atWork = this.#held.filter((item) => !this.#buffer.includes(item));
    for (const { work } of atWork)
      this.#world.ledger.overlapped(this.#service, work.eventId, work.episode);
    this.#world.broker.requeue(this.#channel);
  }
  #lose(): void {
    this.#requeue();
    this.#channel = undefined;
    this.#held = [];
    this.#buffer = [];
  }

  get #ready(): Stored | undefined {
    return this.#world.broker
      .queue(mainQueueName(this.#service))
      .find(({ heldBy }) => heldBy === undefined);
  }
  get #canReceive(): boolean {
    return (
      this.#channel !== undefined &&
      this.#held.length < PREFETCH &&
      this.#ready !== undefined
    );
  }

  #receive(): void {
    const stored = this.#ready as Stored;
    const channel = this.#channel as object;
    stored.heldBy = channel;
    const work = deliveredOf(stored.message);
    const headers = {
      ...stored.message.options.headers,
      [HEADER.deliveryCount]: stored.deliveryCount,
    };
    const state = readDeliveryState({ properties: { headers } } as never);
    const decides = {
      event: { meta: this.#isOrdered ? { aggregateId: toAggregate(stored) } : {} },
      handler: { batch: work.kind !== "chain" },
      state,
    };
    const item: Item = { ...decides, stored, channel, work, isRetried: false };
    this.#held.push(item);
    this.#buffer.push(item);
  }

  get #canPump(): boolean {
    return (
      !this.#isPaused &&
      takeNextBatch([...this.#buffer], this.#running, LIMITS, {
        isOrdered: this.#isOrdered,
      }) !== undefined
    );
  }

  #pump(): void {
    const plan = takeNextBatch(this.#buffer, this.#running, LIMITS, {
      isOrdered: this.#isOrdered,
      random: () => this.#world.roll(100) / 100,
    });
    if (!plan) return;
    this.#running = [...this.#running, plan];
    const chunk = plan.chunk.filter((item) => this.#isLive(item));
    const done = (): void => {
      this.#running = this.#running.filter((one) => one !== plan);
    };
    if (this.#isOrdered) this.#checkOrder(chunk);
    const [only] = chunk;
    if (chunk.length > 1) this.#together(chunk, done);
    else if (only) this.#handle(only, done);
    else done();
  }

  /** Checks I11 against the broker's queues. */
  #checkOrder(chunk: readonly Item[]): void {
    const { broker } = this.#world;
    const unfinished = [
      ...RETRY_DELAYS_S.flatMap((s) => broker.queue(retryQueueName(this.#service, s))),
      ...broker.queue(mainQueueName(this.#service)),
    ];
    for (const { stored, work } of chunk) {
      const first = unfinished.findIndex(
        (one) => toAggregate(one) === toAggregate(stored),
      );
      if (unfinished.splice(first, 1)[0] !== stored)
        throw new Violation(`I11: ${work.eventId} overtakes an event of its aggregate`);
    }
  }

  #together(chunk: Item[], done: () => void): void {
    const putBack = (): void => {
      if (!this.#isPaused) for (const item of chunk) item.split = "failed";
      this.#putBack(chunk);
      done();
    };
    this.#transaction(chunk, (result) => {
      if (result === AWAY) return this.#probe(putBack);
      if (result !== "done") return putBack();
      for (const item of chunk) this.#ack(item);
      done();
    });
  }

  #transaction(
    items: readonly Item[],
    answer: (result: Committed | typeof AWAY) => void,
  ): void {
    const { network, services } = this.#world;
    const works = items.map(({ work }) => work);
    network.request<Committed>(
      this,
      () => services.transaction(this.#service, works),
      answer,
      () => answer(AWAY),
    );
  }

  #handle(item: Item, end: () => void): void {
    const rules = { isOrdered: this.#isOrdered };
    const steps = this.#world.parts.deliverySteps(
      item.state,
      item.dueAt !== undefined,
      rules,
    );
    this.#follow(item, steps, undefined, end);
  }

  #wait(item: Item, end: () => void): void {
    if (this.#isPaused || !this.#isLive(item)) {
      this.#hold(item, 0);
      return end();
    }
    const steps = this.#world.parts.waitingSteps(item.state, {
      isOrdered: this.#isOrdered,
    });
    this.#follow(item, steps, undefined, end);
  }

  #follow(item: Item, steps: DeliverySteps, answer: unknown, end: () => void): void {
    const next = steps.next(answer);
    if (next.done) return end();
    this.#carryOut(item, next.value, (result) => {
      if (result === AWAY) return this.#probe(() => this.#wait(item, end));
      if (result === UNAVAILABLE) return this.#wait(item, end);
      if (result !== REJECTED) return this.#follow(item, steps, result, end);
      if (this.#isOrdered) this.#hold(item, LATER);
      else this.#giveBack(item);
      end();
    });
  }

  #carryOut(item: Item, step: DeliveryStep, answer: (result: unknown) => void): void {
    const { network, services } = this.#world;
    const { work } = item;
    const away = (): void => answer(AWAY);
    switch (step.do) {
      case "look up":
        return network.request(
          this,
          () => ({
            attempts: services.recorded(this.#service, work.eventId, work.episode),
            error: undefined,
          }),
          answer,
          away,
        );
      case "attempt":
        if (this.#world.isContested()) return answer(UNAVAILABLE);
        return this.#transaction([item], (result) =>
          answer(result === AWAY ? AWAY : { kind: result }),
        );
      case "record":
        return network.request(
          this,
          () => services.record(this.#service, work),
          answer,
          away,
        );
      case "move on":
        return this.#moveOn(item, step, answer);
      case "postpone": {
        const queue = retryQueueName(this.#service, step.seconds);
        return this.#copy(
          item,
          queue,
          { [HEADER.waitedMs]: step.waitedMs },
          (isTaken) => {
            item.isRetried = isTaken;
            answer(isTaken ? undefined : "refused");
          },
        );
      }
      case "hold":
        Object.assign(item.state, step.state);
        this.#hold(item, LATER);
        return answer(undefined);
      case "ack":
        this.#ack(item);
        return answer(undefined);
    }
  }

  #moveOn(
    item: Item,
    { step, attempt }: Extract<DeliveryStep, { do: "move on" }>,
    answer: (result: unknown) => void,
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
    this.#copy(item, queue, failure, (isTaken) => answer(isTaken ? undefined : refusal));
  }

  #copy(
    { stored: { message } }: Item,
    queue: string,
    headers: Record<string, unknown>,
    end: (isTaken: boolean) => void,
  ): void {
    const delivery = { content: message.content, properties: message.options as never };
    const steps = this.#world.parts.copySteps(queue, delivery, headers);
    const follow = (answer?: unknown): void => {
      const next = steps.next(answer);
      if (next.done) end(next.value === undefined);
      else if (next.value.do === "publish")
        this.#publishing.publish(next.value.copy, follow);
      else follow();
    };
    follow();
  }

  /** A write without an event decides whether the consumer is paused. */
  #probe(then?: () => void): void {
    this.#isProbing = true;
    const end = (isPaused: boolean) => (): void => {
      this.#isProbing = false;
      this.#isPaused = isPaused;
      then?.();
    };
    this.#world.network.request(this, () => undefined, end(false), end(true));
  }

  #hold(item: Item, dueAt: number): void {
    item.dueAt = dueAt;
    this.#putBack([item]);
  }

  #putBack(items: readonly Item[]): void {
    this.#buffer.unshift(...items.filter((item) => this.#isLive(item)));
  }

  #isLive({ channel }: Item): boolean {
    return channel === this.#channel;
  }

  #ack(item: Item): void {
    if (!this.#isLive(item)) return;
    this.#held = this.#held.filter((other) => other !== item);
    this.#world.broker.remove(mainQueueName(this.#service), item.stored);
    const { eventId, episode } = item.work;
    if (item.isRetried) this.#world.ledger.retried(this.#service, eventId, episode);
  }

  #giveBack(item: Item): void {
    if (!this.#isLive(item)) return;
    this.#held = this.#held.filter((other) => other !== item);
    this.#world.broker.giveBack(mainQueueName(this.#service), item.stored);
  }
}

/**
 * One simulation run. It has two relays, an ordered service with one consumer process, another service with two, a
 * database, a broker and a clock. A list of random numbers chooses each step. When the list is used up, the faults
 * stop, and all remaining work must finish.
 */
import { RETRY_DELAYS_S, retryQueueName } from "../../../mixins/base/amqp/names.ts";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { SimArchiver } from "./archiver.ts";
import { Broker } from "./broker.ts";
import { SimConsumer } from "./consumer.ts";
import { createRow, type EventKind } from "./events.ts";
import { InvariantChecker, Violation } from "./invariant-checker.ts";
import { LEASE_MS } from "./leader-term.ts";
import { type Action, Network } from "./network.ts";
import { MAX_TRANSACTION_MS, type Parts } from "./parts.ts";
import { SimRelay } from "./relay.ts";
import { SimServices } from "./services.ts";
import { SimStore } from "./store.ts";

const EVENT_KINDS: readonly EventKind[] = ["fine", "poison", "flaky", "chain", "signed"];
const MAX_EVENTS = 4;
const MAX_REPLAYS = 2;
const MAX_OVERSIZED_DOCS = 2;
const CLOCK_JUMP_MS = 3600_000;
/** The maximum number of rounds for finishing the remaining work. In a round, each simulated process takes one step. */
const MAX_ROUNDS = 3_000;
const FINAL_IDLE_ROUNDS = 30;

/**
 * Makes normal steps eight times as likely as faults of the same weight, so that work progresses. About one step in ten
 * is then a fault.
 */
const getEffectiveWeight = ({ weight, isFault }: Action): number =>
  isFault ? weight : weight * 8;

export class World {
  readonly serviceNames = ["ai", "search"] as const;
  readonly parts: Parts;
  readonly checker = new InvariantChecker();
  readonly network = new Network();
  readonly store: SimStore;
  readonly broker: Broker;
  readonly services: SimServices;
  /** The monotonic clock, in milliseconds. Unlike the database server's clock, it never jumps. */
  monotonic = 0;
  readonly #randomNumbers: readonly number[];
  #randomIndex = 0;
  #eventCount = 0;
  /** The transactions that have written an outbox row but have not committed yet. */
  #openTransactions: { row: OutboxRow; startedAt: number }[] = [];
  #replayCount = 0;
  #oversizedDocCount = 0;
  readonly #relays: SimRelay[];
  readonly #consumers: SimConsumer[];
  readonly #archivers: SimArchiver[];
  readonly #actors: readonly { actions: () => Action[] }[];
  /** The names of the steps taken so far, for the report of a failure. */
  readonly log: string[] = [];

  constructor(parts: Parts, randomNumbers: readonly number[]) {
    this.parts = parts;
    this.#randomNumbers = randomNumbers;
    this.store = new SimStore({
      onCheckpoint: (token) => this.checker.checkSavedToken(this, token),
      onReceipt: (row) => this.checker.checkReceipt(row),
    });
    this.broker = new Broker(this.serviceNames, {
      onArrival: (queue, message) => this.checker.recordArrival(queue, message),
      onConfirmed: (message) => this.checker.recordConfirm(message),
    });
    this.services = new SimServices(parts, this.store);
    this.#relays = [new SimRelay(this, "one"), new SimRelay(this, "two")];
    this.#consumers = [
      new SimConsumer(this, "ai", true),
      new SimConsumer(this, "search"),
      new SimConsumer(this, "search"),
    ];
    this.#archivers = this.serviceNames.map((service) => new SimArchiver(this, service));
    this.#actors = [...this.#relays, ...this.#consumers, ...this.#archivers];
  }

  /** Returns a number from 0 to `limit - 1`, based on the run's next random number. Returns 0 when those are used up. */
  randomInt(limit: number): number {
    return (this.#randomNumbers[this.#randomIndex++] ?? 0) % limit;
  }

  /** Decides at random (1 in 16) whether a handler's attempt hits a write conflict or an unavailable service. */
  rollForConflict(): boolean {
    const isContested = this.randomInt(16) === 15;
    if (isContested) this.log.push("contested");
    return isContested;
  }

  /**
   * Takes random steps, lets the remaining work finish without faults, and checks the invariants.
   * @throws Violation if an invariant is violated
   */
  run(): void {
    while (this.#randomIndex < this.#randomNumbers.length) this.#step();
    // If another team's queue is full, it stays full at first, to check that all other work can still finish.
    if (this.broker.fullQueueKey) this.#runUntilIdle(0);
    this.broker.fullQueueKey = undefined;
    this.#runUntilIdle(FINAL_IDLE_ROUNDS);
    this.checker.checkFinalState(this);
  }

  #step(): void {
    const actions = this.#actions();
    let remaining = this.randomInt(
      actions.reduce((sum, action) => sum + getEffectiveWeight(action), 0),
    );
    for (const action of actions) {
      remaining -= getEffectiveWeight(action);
      if (remaining < 0) return this.#runAction(action);
    }
  }

  #runAction({ name, run }: Action): void {
    this.log.push(name);
    run();
  }

  #actions(): Action[] {
    return [
      ...this.#externalActions(),
      ...this.network.actions(),
      ...this.#actors.flatMap((actor) => actor.actions()),
      ...this.#retryQueueActions(),
    ];
  }

  /**
   * Returns the possible steps that come from outside the processes: writes, operators' replays, passing time and
   * server faults.
   */
  #externalActions(): Action[] {
    const actions: Action[] = [
      {
        name: "time passes",
        weight: 2,
        run: () => this.#advanceTime(1 + this.randomInt(LEASE_MS / 4)),
      },
      { name: "clock jumps", weight: 1, isFault: true, run: () => this.#jumpClock() },
      { name: "history lost", weight: 1, isFault: true, run: () => this.#loseHistory() },
      {
        name: "bindings gone",
        weight: 1,
        isFault: true,
        run: () => this.#setBound(false),
      },
    ];
    actions.push({
      name: this.broker.fullQueueKey ? "foreign queue has room" : "foreign queue full",
      weight: 2,
      isFault: true,
      run: () => this.#toggleFullQueue(),
    });
    if (this.#oversizedDocCount < MAX_OVERSIZED_DOCS)
      actions.push({
        name: "foreign document",
        weight: 2,
        isFault: true,
        run: () => this.#insertOversizedDoc(),
      });
    if (this.#eventCount < MAX_EVENTS)
      actions.push({
        name: "write",
        weight: 25,
        isFault: true,
        run: () => this.#write(),
      });
    if (this.#openTransactions.length > 0)
      actions.push({
        name: "commit",
        weight: 25,
        isFault: true,
        run: () => this.#commit(),
      });
    if (!this.broker.isBound)
      actions.push({ name: "bindings back", weight: 3, run: () => this.#setBound(true) });
    const deadLetter = [...this.services.deadLetters.values()].find(
      ({ status }) => status === "open",
    );
    if (deadLetter && this.#replayCount < MAX_REPLAYS)
      actions.push({
        name: "replay",
        weight: 16,
        isFault: true,
        run: () => this.#replay(),
      });
    return actions;
  }

  #advanceTime(ms: number): void {
    this.monotonic += ms;
    this.store.now += ms;
    // Removes the transactions that have exceeded their lifetime, because MongoDB would abort them.
    this.#openTransactions = this.#openTransactions.filter(
      ({ startedAt }) => this.monotonic - startedAt < MAX_TRANSACTION_MS,
    );
  }
  #jumpClock(): void {
    this.store.now += this.randomInt(2) === 0 ? CLOCK_JUMP_MS : -CLOCK_JUMP_MS;
  }
  #loseHistory(): void {
    this.store.truncatedTo = this.store.oplog.length;
  }
  #setBound(isBound: boolean): void {
    this.broker.isBound = isBound;
  }
  #toggleFullQueue(): void {
    const kind = EVENT_KINDS[this.randomInt(EVENT_KINDS.length)];
    this.broker.fullQueueKey = this.broker.fullQueueKey ? undefined : `thing.${kind}`;
  }
  #insertOversizedDoc(): void {
    this.store.insert({ _id: `foreign ${this.#oversizedDocCount++}`, foreign: true });
  }
  #write(): void {
    const kind = EVENT_KINDS[this.randomInt(EVENT_KINDS.length)] as EventKind;
    const row = createRow(`event ${this.#eventCount++}`, kind);
    this.store.writeUncommitted(row);
    this.#openTransactions.push({ row, startedAt: this.monotonic });
  }
  #commit(): void {
    const [transaction] = this.#openTransactions.splice(
      this.randomInt(this.#openTransactions.length),
      1,
    );
    if (transaction) this.store.insert(transaction.row);
  }
  #replay(): void {
    const deadLetter = [...this.services.deadLetters.values()].find(
      ({ status }) => status === "open",
    );
    this.#replayCount++;
    if (deadLetter) this.services.replay(deadLetter);
  }

  #retryQueueActions(): Action[] {
    const names = this.serviceNames.flatMap((service) =>
      RETRY_DELAYS_S.map((seconds) => retryQueueName(service, seconds)),
    );
    return names
      .filter((name) => this.broker.queue(name).length > 0)
      .map((name) => ({
        name: `${name} is due`,
        weight: 3,
        run: () => this.broker.expire(name),
      }));
  }

  /** Lets the processes take turns without faults, until no work is left. Throws if the work never finishes. */
  #runUntilIdle(requiredIdleRounds: number): void {
    this.log.push("-- rest --");
    for (let round = 0, idleRounds = 0; round < MAX_ROUNDS; round++) {
      for (const actor of this.#actors) {
        this.#takeTurn(actor.actions(), round);
        this.network.flush();
      }
      this.#takeTurn(this.#retryQueueActions(), round);
      this.#setBound(true);
      this.#advanceTime(1);
      this.services.resolveHandledDeadLetters();
      idleRounds = this.#isIdle() ? idleRounds + 1 : 0;
      // The system must stay idle for several rounds, so that the relay has time for a sweep that finds no more rows.
      if (idleRounds > requiredIdleRounds) return;
    }
    throw new Violation(`I10: still pending: ${this.#listPendingWork().join(", ")}`);
  }

  /** Runs one of the actions that are not faults, chosen round-robin. */
  #takeTurn(actions: Action[], round: number): void {
    const normalActions = actions.filter(({ isFault }) => !isFault);
    normalActions[round % Math.max(1, normalActions.length)]?.run();
  }

  #listPendingWork(): string[] {
    const { fullQueueKey } = this.broker;
    // Rows for another team's full queue don't count as pending, because they may wait in the outbox.
    const mayWait = (row: OutboxRow): boolean =>
      row.eventType === fullQueueKey && !row.target;
    const rows = [...this.store.outbox.values()].filter(
      (row) => this.store.isPending(row) || (row.waits && !mayWait(row)),
    );
    const queues = [...this.broker.queues].filter(([, messages]) => messages.length > 0);
    const replaying = [...this.services.deadLetters.values()].filter(
      ({ status }) => status === "replaying",
    );
    return [
      ...rows.map(({ _id }) => `row ${_id}`),
      ...queues.map(([name, messages]) => `${messages.length} in ${name}`),
      ...replaying.map(({ _id }) => `replay of ${_id}`),
      ...[...this.#consumers, ...this.#archivers].flatMap(
        ({ pendingWork }) => pendingWork ?? [],
      ),
    ];
  }

  #isIdle(): boolean {
    return this.#listPendingWork().length === 0;
  }
}

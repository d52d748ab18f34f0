/**
 * Two relays, two services (one ordered, one with two consumer processes), a store, a broker and a clock. A tape of numbers
 * chooses what happens next; then the faults stop, and the system has to come to rest.
 */
import { RETRY_DELAYS_S, retryQueueName } from "../../mixins/amqp/names.ts";
import type { OutboxRow } from "../../mixins/outbox/row.ts";
import { SimArchiver } from "./archiver.ts";
import { Broker } from "./broker.ts";
import { SimConsumer } from "./consumer.ts";
import { type Kind, rowOf } from "./events.ts";
import { LEASE_MS } from "./leader-term.ts";
import { Ledger, Violation } from "./ledger.ts";
import { type Action, Network } from "./network.ts";
import { LONGEST_TRANSACTION_MS, type Parts } from "./parts.ts";
import { SimRelay } from "./relay.ts";
import { Services } from "./services.ts";
import { Store } from "./store.ts";

const KINDS: readonly Kind[] = ["fine", "poison", "flaky", "chain", "signed"];
const MAX_EVENTS = 4;
const MAX_REPLAYS = 2;
const MAX_FOREIGN = 2;
const JUMP_MS = 3600_000;
/** The limit on settling rounds, in each of which every actor takes one action. */
const MAX_ROUNDS = 3_000;
const QUIET_ROUNDS = 30;

/** Weights normal actions higher so that work progresses: about one step in ten is a fault. */
const weightOf = ({ weight, fault }: Action): number => (fault ? weight : weight * 8);

export class World {
  readonly serviceNames = ["ai", "search"] as const;
  readonly parts: Parts;
  readonly ledger = new Ledger();
  readonly network = new Network();
  readonly store: Store;
  readonly broker: Broker;
  readonly services: Services;
  /** Milliseconds; never jumps. */
  monotonic = 0;
  readonly #tape: readonly number[];
  #at = 0;
  #events = 0;
  /** Transactions that have written a row and not committed yet. */
  #open: { row: OutboxRow; since: number }[] = [];
  #replays = 0;
  #foreign = 0;
  readonly #relays: SimRelay[];
  readonly #consumers: SimConsumer[];
  readonly #archivers: SimArchiver[];
  readonly #actors: readonly { actions: () => Action[] }[];
  /** The names of the actions taken, for failure reports. */
  readonly log: string[] = [];

  constructor(parts: Parts, tape: readonly number[]) {
    this.parts = parts;
    this.#tape = tape;
    this.store = new Store({
      onCheckpoint: (token) => this.ledger.checkpoint(this, token),
      onReceipt: (row) => this.ledger.receipt(row),
    });
    this.broker = new Broker(this.serviceNames, {
      onArrival: (queue, message) => this.ledger.arrived(queue, message),
      onConfirmed: (message) => this.ledger.confirmed(message),
    });
    this.services = new Services(parts, this.store);
    this.#relays = [new SimRelay(this, "one"), new SimRelay(this, "two")];
    this.#consumers = [
      new SimConsumer(this, "ai", true),
      new SimConsumer(this, "search"),
      new SimConsumer(this, "search"),
    ];
    this.#archivers = this.serviceNames.map((service) => new SimArchiver(this, service));
    this.#actors = [...this.#relays, ...this.#consumers, ...this.#archivers];
  }

  /** A small random number, from the tape; 0 when it has run out. */
  roll(sides: number): number {
    return (this.#tape[this.#at++] ?? 0) % sides;
  }

  /** Decides at random whether a transaction hits a write conflict, or a service that is unavailable. */
  isContested(): boolean {
    const isContested = this.roll(16) === 15;
    if (isContested) this.log.push("contested");
    return isContested;
  }

  /** @throws Violation */
  run(): void {
    while (this.#at < this.#tape.length) this.#step();
    // All else has to get done while the other team's queue is still full.
    if (this.broker.fullFor) this.#rest(0);
    this.broker.fullFor = undefined;
    this.#rest(QUIET_ROUNDS);
    this.ledger.atRest(this);
  }

  #step(): void {
    const actions = this.#actions();
    let left = this.roll(actions.reduce((sum, action) => sum + weightOf(action), 0));
    for (const action of actions) {
      left -= weightOf(action);
      if (left < 0) return this.#do(action);
    }
  }

  #do({ name, run }: Action): void {
    this.log.push(name);
    run();
  }

  #actions(): Action[] {
    return [
      ...this.#outside(),
      ...this.network.actions(),
      ...this.#actors.flatMap((one) => one.actions()),
      ...this.#retryQueues(),
    ];
  }

  /** External actions: writers, operators, time and server faults. */
  #outside(): Action[] {
    const found: Action[] = [
      {
        name: "time passes",
        weight: 2,
        run: () => this.#pass(1 + this.roll(LEASE_MS / 4)),
      },
      { name: "clock jumps", weight: 1, fault: true, run: () => this.#jump() },
      { name: "history lost", weight: 1, fault: true, run: () => this.#loseHistory() },
      { name: "bindings gone", weight: 1, fault: true, run: () => this.#bind(false) },
    ];
    found.push({
      name: this.broker.fullFor ? "foreign queue has room" : "foreign queue full",
      weight: 2,
      fault: true,
      run: () => this.#fillOrDrain(),
    });
    if (this.#foreign < MAX_FOREIGN)
      found.push({
        name: "foreign document",
        weight: 2,
        fault: true,
        run: () => this.#insertForeign(),
      });
    if (this.#events < MAX_EVENTS)
      found.push({ name: "write", weight: 25, fault: true, run: () => this.#write() });
    if (this.#open.length > 0)
      found.push({ name: "commit", weight: 25, fault: true, run: () => this.#commit() });
    if (!this.broker.bound)
      found.push({ name: "bindings back", weight: 3, run: () => this.#bind(true) });
    const letter = [...this.services.letters.values()].find(
      ({ status }) => status === "open",
    );
    if (letter && this.#replays < MAX_REPLAYS)
      found.push({ name: "replay", weight: 16, fault: true, run: () => this.#replay() });
    return found;
  }

  #pass(ms: number): void {
    this.monotonic += ms;
    this.store.now += ms;
    // MongoDB aborts transactions that exceed their lifetime.
    this.#open = this.#open.filter(
      ({ since }) => this.monotonic - since < LONGEST_TRANSACTION_MS,
    );
  }
  #jump(): void {
    this.store.now += this.roll(2) === 0 ? JUMP_MS : -JUMP_MS;
  }
  #loseHistory(): void {
    this.store.truncatedTo = this.store.oplog.length;
  }
  #bind(bound: boolean): void {
    this.broker.bound = bound;
  }
  #fillOrDrain(): void {
    const kind = KINDS[this.roll(KINDS.length)];
    this.broker.fullFor = this.broker.fullFor ? undefined : `thing.${kind}`;
  }
  #insertForeign(): void {
    this.store.insert({ _id: `foreign ${this.#foreign++}`, foreign: true });
  }
  #write(): void {
    const kind = KINDS[this.roll(KINDS.length)] as Kind;
    const row = rowOf(`event ${this.#events++}`, kind);
    this.store.write(row);
    this.#open.push({ row, since: this.monotonic });
  }
  #commit(): void {
    const [one] = this.#open.splice(this.roll(this.#open.length), 1);
    if (one) this.store.insert(one.row);
  }
  #replay(): void {
    const letter = [...this.services.letters.values()].find(
      ({ status }) => status === "open",
    );
    this.#replays++;
    if (letter) this.services.replay(letter);
  }

  #retryQueues(): Action[] {
    const names = this.serviceNames.flatMap((service) =>
      RETRY_DELAYS_S.map((s) => retryQueueName(service, s)),
    );
    return names
      .filter((name) => this.broker.queue(name).length > 0)
      .map((name) => ({
        name: `${name} is due`,
        weight: 3,
        run: () => this.broker.expire(name),
      }));
  }

  /** Lets the system settle: actors take turns, without faults, until no work is left. */
  #rest(quietRounds: number): void {
    this.log.push("-- rest --");
    for (let round = 0, still = 0; round < MAX_ROUNDS; round++) {
      for (const actor of this.#actors) {
        this.#takeTurn(actor.actions(), round);
        this.network.flow();
      }
      this.#takeTurn(this.#retryQueues(), round);
      this.#bind(true);
      this.#pass(1);
      this.services.settle();
      still = this.#isQuiet() ? still + 1 : 0;
      // Long enough for a sweep that finds nothing.
      if (still > quietRounds) return;
    }
    throw new Violation(`I10: still pending: ${this.#pending().join(", ")}`);
  }

  /** Runs one non-fault action, chosen round-robin. */
  #takeTurn(actions: Action[], round: number): void {
    const possible = actions.filter(({ fault }) => !fault);
    possible[round % Math.max(1, possible.length)]?.run();
  }

  #pending(): string[] {
    const { fullFor } = this.broker;
    // Rows for the full queue may wait in their outbox.
    const mayWait = (row: OutboxRow): boolean => row.eventType === fullFor && !row.target;
    const rows = [...this.store.outbox.values()].filter(
      (row) => this.store.isOpen(row) || (row.waits && !mayWait(row)),
    );
    const queues = [...this.broker.queues].filter(([, messages]) => messages.length > 0);
    const replaying = [...this.services.letters.values()].filter(
      ({ status }) => status === "replaying",
    );
    return [
      ...rows.map(({ _id }) => `row ${_id}`),
      ...queues.map(([name, messages]) => `${messages.length} in ${name}`),
      ...replaying.map(({ _id }) => `replay of ${_id}`),
      ...[...this.#consumers, ...this.#archivers].flatMap(({ busy }) => busy ?? []),
    ];
  }

  #isQuiet(): boolean {
    return this.#pending().length === 0;
  }
}

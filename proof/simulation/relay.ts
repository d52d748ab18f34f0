/** A relay process on the simulated store and broker. All its decisions come from the production code. */
import {
  acquireFilter,
  acquireUpdate,
  LocalLease,
} from "../../mixins/relay/lease-rules.ts";
import { LEASE_MS, LeaderTerm } from "./leader-term.ts";
import type { Action, Caller } from "./network.ts";
import type { World } from "./world.ts";

export class SimRelay implements Caller {
  life = 0;
  up = true;
  asleep = false;
  readonly #world: World;
  readonly #name: string;
  #tenancy = new LocalLease();
  #isAsking = false;
  /** When it asks for the lease again. */
  #nextTry = 0;
  #term: LeaderTerm | undefined;

  constructor(world: World, name: string) {
    this.#world = world;
    this.#name = name;
  }

  /** A restarted process is a different lease holder. */
  get #holder(): string {
    return `${this.#name}/${this.life}`;
  }

  crash(): void {
    this.#term?.publishing.stop(this.#world.roll(3));
    this.life++;
    this.up = false;
    this.asleep = false;
    this.#tenancy = new LocalLease();
    this.#term = undefined;
    this.#isAsking = false;
    this.#nextTry = 0;
  }

  actions(): Action[] {
    if (!this.up)
      return [{ name: `start ${this.#name}`, weight: 3, run: () => this.#start() }];
    // A suspended process keeps its state, but its messages in flight make no progress.
    if (this.asleep)
      return [{ name: `wake ${this.#name}`, weight: 3, run: () => this.#wake() }];
    const faults: Action[] = [
      { name: `kill ${this.#name}`, weight: 1, fault: true, run: () => this.crash() },
      { name: `stop ${this.#name}`, weight: 1, fault: true, run: () => this.#sleep() },
    ];
    const own = this.#term
      ? this.#term.actions()
      : this.#isAsking || this.#world.monotonic < this.#nextTry
        ? []
        : [{ name: "acquire", weight: 3, run: () => this.#acquire() }];
    return [...faults, ...own];
  }

  #start(): void {
    this.up = true;
  }
  #sleep(): void {
    this.asleep = true;
  }
  #wake(): void {
    this.asleep = false;
  }

  #acquire(): void {
    this.#isAsking = true;
    const asked = this.#world.monotonic;
    this.#nextTry = asked + LEASE_MS / 4;
    const holder = this.#holder;
    const { store, network } = this.#world;
    network.request(
      this,
      () =>
        structuredClone(
          store.changeLease(acquireFilter(holder), acquireUpdate(holder, LEASE_MS)),
        ),
      (lease) => {
        this.#isAsking = false;
        if (!lease) return;
        this.#tenancy.onAcquired(lease.epoch, asked, LEASE_MS);
        const onEnd = (): void => {
          this.#term = undefined;
        };
        this.#term = new LeaderTerm({
          world: this.#world,
          caller: this,
          holder,
          tenancy: this.#tenancy,
          token: lease.token,
          onEnd,
        });
      },
      () => {
        this.#isAsking = false;
      },
    );
  }
}

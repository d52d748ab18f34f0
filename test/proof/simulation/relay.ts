/**
 * Simulates a relay process, which publishes outbox rows while it holds the lease. Its decisions come from the
 * production code.
 */
import { cloneDeep } from "mingo/util";
import {
  buildAcquireFilter,
  buildAcquireUpdate,
  LocalLease,
} from "../../../mixins/relay/lease-rules.ts";
import { LEASE_MS, LeaderTerm } from "./leader-term.ts";
import type { Action, Caller } from "./network.ts";
import type { World } from "./world.ts";

export class SimRelay implements Caller {
  incarnation = 0;
  isUp = true;
  isFrozen = false;
  readonly #world: World;
  readonly #name: string;
  #localLease = new LocalLease();
  #isAcquiring = false;
  /** The earliest time at which the relay tries to acquire the lease again. */
  #nextAcquireAt = 0;
  #term: LeaderTerm | undefined;

  constructor(world: World, name: string) {
    this.#world = world;
    this.#name = name;
  }

  /**
   * The id under which this process holds the lease. It changes with each crash, so a restarted process is a different
   * holder.
   */
  get #holder(): string {
    return `${this.#name}/${this.incarnation}`;
  }

  crash(): void {
    this.#term?.publisher.stop(this.#world.randomInt(3));
    this.incarnation++;
    this.isUp = false;
    this.isFrozen = false;
    this.#localLease = new LocalLease();
    this.#term = undefined;
    this.#isAcquiring = false;
    this.#nextAcquireAt = 0;
  }

  actions(): Action[] {
    if (!this.isUp)
      return [{ name: `start ${this.#name}`, weight: 3, run: () => this.#start() }];
    // A frozen process can only be woken. It keeps its state, but its messages in flight make no progress.
    if (this.isFrozen)
      return [{ name: `wake ${this.#name}`, weight: 3, run: () => this.#wake() }];
    const faults: Action[] = [
      { name: `kill ${this.#name}`, weight: 1, isFault: true, run: () => this.crash() },
      { name: `stop ${this.#name}`, weight: 1, isFault: true, run: () => this.#freeze() },
    ];
    const normalActions = this.#term
      ? this.#term.actions()
      : this.#isAcquiring || this.#world.monotonic < this.#nextAcquireAt
        ? []
        : [{ name: "acquire", weight: 3, run: () => this.#acquire() }];
    return [...faults, ...normalActions];
  }

  #start(): void {
    this.isUp = true;
  }
  #freeze(): void {
    this.isFrozen = true;
  }
  #wake(): void {
    this.isFrozen = false;
  }

  #acquire(): void {
    this.#isAcquiring = true;
    const requestedAt = this.#world.monotonic;
    this.#nextAcquireAt = requestedAt + LEASE_MS / 4;
    const holder = this.#holder;
    const { store, network } = this.#world;
    network.request(
      this,
      () =>
        cloneDeep(
          store.updateLease(
            buildAcquireFilter(holder),
            buildAcquireUpdate(holder, LEASE_MS),
          ),
        ),
      (lease) => {
        this.#isAcquiring = false;
        if (!lease) return;
        this.#localLease.onAcquired(lease.epoch, requestedAt, LEASE_MS);
        const onEnd = (): void => {
          this.#term = undefined;
        };
        this.#term = new LeaderTerm({
          world: this.#world,
          caller: this,
          holder,
          localLease: this.#localLease,
          token: lease.token,
          onEnd,
        });
      },
      () => {
        this.#isAcquiring = false;
      },
    );
  }
}

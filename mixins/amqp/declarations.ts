/** The queues that a node declares after every connect: those of all contracts, and of its own services without one. */
import type { ChannelModel } from "amqplib";
import type { ConnectionLogger, EventConnection } from "./connection.ts";
import {
  assertTopology,
  earlierRemedy,
  type Subscriber,
  type Topology,
  TopologyMismatchError,
  topologyOf,
} from "./topology.ts";

interface Layout {
  readonly exchange: string;
  readonly retryDelaysSeconds: readonly number[];
  readonly ordered: readonly string[];
}

export class Declarations {
  #services: readonly Subscriber[];
  /** The list as it was when it was last declared. */
  #declared: readonly Subscriber[] | undefined;
  #mismatch: TopologyMismatchError | undefined;
  /** Queues with outdated arguments, each reported once. */
  readonly #told = new Set<string>();
  readonly #layout: Layout;
  readonly #logger: ConnectionLogger;

  constructor(
    contracts: readonly Subscriber[],
    layout: Layout,
    logger: ConnectionLogger,
  ) {
    this.#services = contracts;
    this.#layout = layout;
    this.#logger = logger;
  }

  get services(): readonly Subscriber[] {
    return this.#services;
  }

  get topology(): Topology {
    return topologyOf({ contracts: this.#services }, this.#layout.ordered, this.#layout);
  }

  /** The delays of a service's retry queues, as far as this node knows them. */
  listDelays(name: string): number[] {
    const known = this.#services.find(({ service }) => service === name);
    return [...this.#layout.retryDelaysSeconds, ...(known?.extraDelays ?? [])];
  }

  /** Adds a service, or replaces the one with its name. */
  add(added: Subscriber): void {
    this.#services = [
      ...this.#services.filter(({ service }) => service !== added.service),
      added,
    ];
  }

  /** @throws TopologyMismatchError */
  async assert(model: ChannelModel): Promise<void> {
    const services = this.#services;
    this.#mismatch = undefined;
    const older = await assertTopology(model, this.topology).catch((error: unknown) => {
      if (error instanceof TopologyMismatchError) this.#mismatch = error;
      throw error;
    });
    this.#declared = services;
    const untold = older.filter((name) => !this.#told.has(name));
    if (untold.length > 0) this.#logger.warn(earlierRemedy(untold));
    for (const name of untold) this.#told.add(name);
  }

  /**
   * Declares what was added since the connect. Without a connection, the next connect does.
   * @throws TopologyMismatchError
   */
  async catchUp(connection: EventConnection): Promise<void> {
    // The first repair may be one that began before the addition.
    for (let tries = 0; tries < 2 && this.#declared !== this.#services; tries++) {
      await connection.repair();
      if (this.#mismatch) throw this.#mismatch;
    }
  }
}

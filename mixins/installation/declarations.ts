/** What a node declares after every connect: the queues of its own services, of all contracts, and of the whole record. */
import type { ChannelModel } from "amqplib";
import type { ConnectionLogger, EventConnection } from "../amqp/connection.ts";
import { claimQueues } from "../amqp/owner-marks.ts";
import {
  assertTopology,
  completeTopology,
  earlierRemedy,
  type Subscriber,
  type Topology,
  TopologyMismatchError,
  topologyOf,
} from "../amqp/topology.ts";
import type { Settings } from "../options.ts";
import { SetupError } from "../util/errors/setup-error.ts";
import type { InstallationRecord } from "./record.ts";

const UNMARKED =
  "RabbitMQ: this login may not mark the queues as this installation's, so a second one on the vhost would take their " +
  "events. Remedy: let it configure, write and read the names that end with .owner.";

/** The node contradicts RabbitMQ or the record, which no retry can cure. */
export const isContradiction = (error: unknown): boolean =>
  error instanceof TopologyMismatchError || error instanceof SetupError;

export class Declarations {
  /** A node without services, such as a shell, only looks at the installation. */
  hasServices = false;
  #services: readonly Subscriber[];
  /** The list as it was when it was last declared. */
  #declared: readonly Subscriber[] | undefined;
  #failure: unknown;
  #owner = "";
  /** Services whose consumer has stopped on this node. */
  readonly #left = new Set<string>();
  /** Each warning is given once. */
  readonly #told = new Set<string>();
  readonly #contracts: readonly Subscriber[];
  readonly #settings: Settings;
  readonly #record: InstallationRecord;
  readonly #logger: ConnectionLogger;

  constructor(
    contracts: readonly Subscriber[],
    settings: Settings,
    record: InstallationRecord,
    logger: ConnectionLogger,
  ) {
    this.#services = contracts;
    this.#contracts = contracts;
    this.#settings = settings;
    this.#record = record;
    this.#logger = logger;
  }

  /** Those of the contracts, and those of this node. */
  get services(): readonly Subscriber[] {
    return this.#services;
  }

  get topology(): Topology {
    return this.#toTopology(this.#services);
  }

  /** The names of the queues of the whole installation. */
  get queues(): string[] {
    const { queues } = this.#toTopology([
      ...this.#withoutLeft(this.#services),
      ...this.#record.subscribers,
    ]);
    return [...new Set(queues.map(({ name }) => name))];
  }

  /** The delays of a service's retry queues, as far as this node knows them. */
  listDelays(name: string): number[] {
    const known = [...this.#services, ...this.#record.subscribers].find(
      ({ service }) => service === name,
    );
    return [...this.#settings.retryDelaysSeconds, ...(known?.extraDelays ?? [])];
  }

  /** Adds a service, or replaces the one with its name. */
  add(added: Subscriber): void {
    this.#left.delete(added.service);
    const at = this.#services.findIndex(({ service }) => service === added.service);
    this.#services = at < 0 ? [...this.#services, added] : this.#services.with(at, added);
  }

  /** Its release stops running here. Its queues are declared by the record, until it is retired. */
  leave(service: string): void {
    this.#left.add(service);
    this.#record.leave(service);
  }

  get hasBegun(): boolean {
    return this.#owner !== "";
  }

  /** Call it at every start, before the connect. @param owner the installation's name */
  begin(owner: string): void {
    this.#owner = owner;
    this.#left.clear();
    this.#declared = undefined;
  }

  /** @throws TopologyMismatchError, SetupError */
  async assert(model: ChannelModel): Promise<void> {
    if (!this.hasBegun) return;
    const services = this.#services;
    this.#failure = undefined;
    try {
      if (services === this.#declared) {
        // A reconnect must not depend on MongoDB. If a binding is missed for that, the relay's delivery check notices.
        await this.#record.refresh().catch(() => {});
        await this.#claim(model, services, false);
      } else await this.#join(model, services);
      const own = this.#toTopology(this.#withoutLeft(services));
      const older = await assertTopology(model, own);
      if (older.length > 0) this.#warnOnce(earlierRemedy(older));
      await completeTopology(model, this.#toTopology(this.#record.subscribers), own);
    } catch (error) {
      this.#failure = error;
      throw error;
    }
    this.#declared = services;
  }

  /**
   * Declares what was added since the connect. Without a connection, the next connect does.
   * @throws TopologyMismatchError, SetupError, or the error of MongoDB
   */
  async catchUp(connection: EventConnection): Promise<void> {
    // The first repair may be one that began before the addition.
    for (let tries = 0; tries < 2 && this.#declared !== this.#services; tries++) {
      await connection.repair();
      const failure = this.#failure;
      if (isContradiction(failure) || (failure && connection.connected)) throw failure;
    }
  }

  /** Comes before any binding: a refused node must not route events, and older nodes must know who wants them. */
  async #join(model: ChannelModel, services: readonly Subscriber[]): Promise<void> {
    await this.#record.refresh();
    this.#record.refuseOtherLayout();
    await this.#claim(model, services, this.#settings.takeOverQueues);
    // Without a contract, a node that only publishes for a service can't tell whether it consumes elsewhere.
    await this.#record.join(
      this.#withoutLeft(services).filter(
        (one) => one.handles || this.#contracts.includes(one),
      ),
    );
  }

  async #claim(
    model: ChannelModel,
    services: readonly Subscriber[],
    takeOver: boolean,
  ): Promise<void> {
    const local = this.#withoutLeft(services).flatMap(({ service, handles }) =>
      handles ? service : [],
    );
    const queues = [...new Set([...local, ...this.#record.consumers])].map(
      this.#settings.queues.main,
    );
    if (!(await claimQueues(model, { owner: this.#owner, queues, takeOver })))
      this.#warnOnce(UNMARKED);
  }

  #withoutLeft(services: readonly Subscriber[]): Subscriber[] {
    return services.filter(({ service }) => !this.#left.has(service));
  }

  #toTopology(contracts: readonly Subscriber[]): Topology {
    return topologyOf({ contracts }, this.#settings.ordered, this.#settings);
  }

  #warnOnce(warning: string): void {
    if (!this.#told.has(warning)) this.#logger.warn(warning);
    this.#told.add(warning);
  }
}

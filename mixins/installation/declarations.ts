/**
 * Declares the queues and bindings after every connect to RabbitMQ. They cover this node's services, the services in
 * all contracts, and the services that other nodes have registered in MongoDB.
 */

import { randomBytes } from "node:crypto";
import type { ChannelModel } from "amqplib";
import type { ConnectionLogger, EventConnection } from "../base/amqp/connection.ts";
import { claimQueues, markVhost } from "../base/amqp/owner-marks.ts";
import {
  assertTopology,
  buildTopology,
  declareRemainingTopology,
  describeQueueUpgrade,
  type Subscriber,
  type Topology,
  TopologyMismatchError,
} from "../base/amqp/topology.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import type { Settings } from "../options.ts";
import type { ReleaseRegistry } from "./record.ts";
import type { Vhost } from "./reports.ts";

const OWNER_PERMISSION_WARNING =
  "RabbitMQ: this login may not mark the queues as this installation's, so a second one on the vhost would take their " +
  "events. Remedy: let it configure, write and read the names that end with .owner.";

/**
 * Returns whether the node's configuration conflicts with RabbitMQ or with the other nodes. A retry can't fix such an
 * error.
 */
export const isConfigurationError = (error: unknown): boolean =>
  error instanceof TopologyMismatchError || error instanceof SetupError;

export class Declarations {
  /**
   * Whether this node runs any service. A node without services, such as an operator's shell, declares and registers
   * nothing.
   */
  hasServices = false;
  #services: readonly Subscriber[];
  /**
   * The value of `#services` when the queues were last declared. If the two differ, a service has been added since
   * then.
   */
  #declaredServices: readonly Subscriber[] | undefined;
  #failure: unknown;
  #owner = "";
  #vhostId: string | undefined;
  /** The services whose consumer has stopped on this node. */
  readonly #stoppedServices = new Set<string>();
  /** The warnings that were already logged, so that each is logged only once. */
  readonly #loggedWarnings = new Set<string>();
  readonly #contracts: readonly Subscriber[];
  readonly #settings: Settings;
  readonly #releaseRegistry: ReleaseRegistry;
  readonly #logger: ConnectionLogger;

  constructor(
    contracts: readonly Subscriber[],
    settings: Settings,
    releaseRegistry: ReleaseRegistry,
    logger: ConnectionLogger,
  ) {
    this.#services = contracts;
    this.#contracts = contracts;
    this.#settings = settings;
    this.#releaseRegistry = releaseRegistry;
    this.#logger = logger;
  }

  /** The services that have a contract or run on this node, each with the events that it subscribes to. */
  get services(): readonly Subscriber[] {
    return this.#services;
  }

  get topology(): Topology {
    return this.#toTopology(this.#services);
  }

  /** The names of the queues of all services, including those that run only on other nodes. */
  get queues(): string[] {
    const { queues } = this.#toTopology([
      ...this.#withoutStopped(this.#services),
      ...this.#releaseRegistry.subscribers,
    ]);
    return [...new Set(queues.map(({ name }) => name))];
  }

  /**
   * Returns the delays of a service's retry queues in seconds. For a service that this node does not know, it returns
   * the default delays.
   */
  listDelays(name: string): number[] {
    const subscriber = [...this.#services, ...this.#releaseRegistry.subscribers].find(
      ({ service }) => service === name,
    );
    return [...this.#settings.retryDelaysSeconds, ...(subscriber?.extraDelays ?? [])];
  }

  /** Adds a service whose queues must be declared, or replaces the service with the same name. */
  add(subscriber: Subscriber): void {
    this.#stoppedServices.delete(subscriber.service);
    const index = this.#services.findIndex(
      ({ service }) => service === subscriber.service,
    );
    this.#services =
      index < 0
        ? [...this.#services, subscriber]
        : this.#services.with(index, subscriber);
  }

  /**
   * Records that the service has stopped on this node. It stays registered in MongoDB, so its queues are still declared
   * until an operator removes it.
   */
  leave(service: string): void {
    this.#stoppedServices.add(service);
    this.#releaseRegistry.leave(service);
  }

  /** The vhost of the latest connection, if its mark could be read. */
  get vhost(): Vhost | undefined {
    return this.#vhostId ? { id: this.#vhostId, installation: this.#owner } : undefined;
  }

  get hasBegun(): boolean {
    return this.#owner !== "";
  }

  /**
   * Prepares for declaring the queues. Call it each time the node starts, before it connects to RabbitMQ.
   * @param owner the name that marks the queues as belonging to this installation
   */
  begin(owner: string): void {
    this.#owner = owner;
    this.#stoppedServices.clear();
    this.#declaredServices = undefined;
  }

  /**
   * Registers this node's services in MongoDB if they have changed, and declares the queues and bindings of all
   * services.
   * @param checkVhost runs before the first registration
   * @throws TopologyMismatchError or SetupError if the node's configuration conflicts with RabbitMQ or with other nodes
   */
  async assert(model: ChannelModel, checkVhost: () => Promise<void>): Promise<void> {
    if (!this.hasBegun) return;
    const services = this.#services;
    this.#failure = undefined;
    try {
      const proposedId = this.#vhostId ?? randomBytes(6).toString("hex");
      this.#vhostId = await markVhost(model, this.#settings.exchange, proposedId);
      if (services === this.#declaredServices) {
        // Reload the other nodes' subscriptions from MongoDB. An error is ignored, because reconnecting to RabbitMQ
        // must not depend on MongoDB. If a new binding is missed as a result, the relay notices the undelivered events
        // and resends them.
        await this.#releaseRegistry.refresh().catch(() => {});
        await this.#claimQueues(model, services, false);
      } else await this.#register(model, services, checkVhost);
      const localTopology = this.#toTopology(this.#withoutStopped(services));
      const outdatedQueues = await assertTopology(model, localTopology);
      if (outdatedQueues.length > 0) this.#warnOnce(describeQueueUpgrade(outdatedQueues));
      await declareRemainingTopology(
        model,
        this.#toTopology(this.#releaseRegistry.subscribers),
        localTopology,
      );
    } catch (error) {
      this.#failure = error;
      throw error;
    }
    this.#declaredServices = services;
  }

  /**
   * Declares the queues of the services that were added after the node connected. While RabbitMQ is disconnected, the
   * next connect does that.
   * @throws TopologyMismatchError, SetupError, or an error of MongoDB
   */
  async catchUp(connection: EventConnection): Promise<void> {
    // `repair` declares the queues again. Try it twice, because the first call may only wait for a declaration that
    // began before the service was added.
    for (let tries = 0; tries < 2 && this.#declaredServices !== this.#services; tries++) {
      await connection.repair();
      const failure = this.#failure;
      if (isConfigurationError(failure) || (failure && connection.connected))
        throw failure;
    }
  }

  /**
   * Checks this node's configuration, and registers its services in MongoDB. Both must happen before any queue is
   * bound. Otherwise a misconfigured node could route events to the wrong queues, and older nodes could get a new event
   * type without knowing that a newer node handles it.
   */
  async #register(
    model: ChannelModel,
    services: readonly Subscriber[],
    checkVhost: () => Promise<void>,
  ): Promise<void> {
    await this.#releaseRegistry.refresh();
    this.#releaseRegistry.refuseOtherLayout();
    if (!this.#declaredServices) await checkVhost();
    await this.#claimQueues(model, services, this.#settings.takeOverQueues);
    // Register only the services that consume on this node (`handles`) or have a contract. Any other service may
    // consume events on another node, and this node doesn't know which.
    await this.#releaseRegistry.join(
      this.#withoutStopped(services).filter(
        (subscriber) => subscriber.handles || this.#contracts.includes(subscriber),
      ),
    );
  }

  async #claimQueues(
    model: ChannelModel,
    services: readonly Subscriber[],
    takeOver: boolean,
  ): Promise<void> {
    const localConsumers = this.#withoutStopped(services).flatMap(
      ({ service, handles }) => (handles ? service : []),
    );
    const queues = [
      ...new Set([...localConsumers, ...this.#releaseRegistry.consumers]),
    ].map(this.#settings.queues.main);
    if (!(await claimQueues(model, { owner: this.#owner, queues, takeOver })))
      this.#warnOnce(OWNER_PERMISSION_WARNING);
  }

  #withoutStopped(services: readonly Subscriber[]): Subscriber[] {
    return services.filter(({ service }) => !this.#stoppedServices.has(service));
  }

  #toTopology(contracts: readonly Subscriber[]): Topology {
    return buildTopology({ contracts }, this.#settings.ordered, this.#settings);
  }

  #warnOnce(warning: string): void {
    if (!this.#loggedWarnings.has(warning)) this.#logger.warn(warning);
    this.#loggedWarnings.add(warning);
  }
}

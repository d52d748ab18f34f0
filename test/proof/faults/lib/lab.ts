/**
 * A lab is the environment of one scenario. It has its own RabbitMQ vhost and MongoDB databases, starts the nodes,
 * records the writes that the scenario sends, and runs the checker at the end.
 */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import amqp from "amqplib";
import type { ServiceBroker } from "moleculer";
import type { Db, MongoClient } from "mongodb";
import type { Registry } from "#backbone/contracts";
import { buildTopology, JOBS, OUTBOX } from "#backbone/operations";
import { loadBookFaults } from "#harness/books";
import { createWorld, type World } from "#harness/cluster";
import { countUnpublished } from "#harness/outbox";
import { buildSandboxSettings, getWebhookUrl, SANDBOX_SECRET } from "#harness/paying";
import { allServices, Rest } from "#harness/product";
import { callManagementApi, type TestServers, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import type { Contract } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { createTransporter } from "#shared/node/transporter";
import { type Sandbox, startSandbox } from "../../../../cli/sandbox/server.ts";
import { SHARED } from "../probe/documents.ts";
import { type Domain, selectContracts } from "../probe/domains.ts";
import {
  type ConsumerFacts,
  checkSnapshot,
  type Finding,
  type RowFacts,
  type Verdict,
} from "./checker.ts";
import { CourtBooker } from "./court-booker.ts";
import { checkDeals } from "./deals.ts";
import { EventWriter, Load } from "./events.ts";
import { FaultNode, type NodeOptions } from "./fault-node.ts";
import { type BuildingFixture, createFixture } from "./fixture.ts";
import { QuoteCustomer } from "./quote-customer.ts";
import { readWhenQuiet, type WorkState } from "./read-when-quiet.ts";
import { Resident } from "./resident.ts";
import { RestWrites } from "./rest-writes.ts";
import type { Measurement, OwnServers } from "./scenario.ts";
import type { FaultServers } from "./servers.ts";
import type { SimulatedUser } from "./simulated-user.ts";
import {
  areConsumed,
  countRows,
  countUnconsumed,
  type GetDatabase,
  readConsumer,
  readRows,
} from "./snapshot.ts";
import { findRowsPassedByToken } from "./token.ts";
import { Treasurer } from "./treasurer.ts";
import { WireTap } from "./wire-tap.ts";
import { WriteLog } from "./write-log.ts";

export const ADMIN_PASSWORD = "correct horse battery";

/**
 * The settings of every node. The relay's short lease and sweep interval speed up the run, and don't affect
 * correctness.
 */
const NODE_SETTINGS = {
  NODE_ENV: "test",
  ADMIN_PASSWORD,
  RATE_LIMIT_PER_MINUTE: "0",
  RATE_LIMIT_AUTH_PER_MINUTE: "0",
  RELAY_LEASE_MS: "1000",
  RELAY_SWEEP_MS: "2000",
  SEED_DEMO: "false",
};

/**
 * The services of a single node that accepts, publishes and consumes test events. `probe` publishes them, and `alpha`
 * and `beta` consume them.
 */
export const TEST_NODE_SERVICES = ["gateway", "probe", "relay", "alpha", "beta"];

/**
 * Options for a relay that sweeps (searches for undelivered events) only when it starts. Later checks would send a lost
 * event again, and so hide the loss that the scenario is meant to find.
 */
export const RELAY_WITHOUT_SWEEPS: NodeOptions = {
  services: ["relay"],
  env: { RELAY_SWEEP_MS: "600000" },
};

export interface LabOptions {
  domain: Domain;
  /** The names of the consumers that use one common database instead of a database each. */
  sharedDatabase: readonly string[];
  /** Dedicated servers to use instead of the servers that all scenarios share. They are stopped when the lab closes. */
  ownServers: OwnServers | undefined;
  /** Multiplies the timeouts of `waitForQuiet` and `check`. A value above 1 means that other tests share the machine. */
  timeoutFactor: number;
}

/** The system counts as quiet when this many polls in a row have found no work. */
const REQUIRED_IDLE_POLLS = 4;
const POLL_INTERVAL_MS = 300;
/**
 * The maximum age of the queue depths in RabbitMQ's management API. RabbitMQ samples them every 5 s regardless of its
 * settings, and we have measured ages of up to 6 s.
 */
const MAX_QUEUE_STATS_AGE_MS = 6_000;

const areEmpty = (queues: readonly { messages: number }[]): boolean =>
  queues.every(({ messages }) => messages === 0);

export class Lab {
  readonly world: World;
  readonly servers: FaultServers;
  readonly contracts: readonly Contract[];
  readonly registry: Registry;
  readonly writeLog: WriteLog;
  readonly events: EventWriter;
  readonly rest: RestWrites;
  readonly measurements: Measurement[] = [];
  readonly #options: LabOptions;
  readonly #addresses: TestServers;
  readonly #nodes: FaultNode[] = [];
  readonly #tokenFindings: Finding[] = [];
  readonly #loads: Load[] = [];
  readonly #users: SimulatedUser[] = [];
  /** The simulated payment provider, if `openSandbox` has been called. */
  #sandbox: Sandbox | undefined;
  #treasurer: Treasurer | undefined;
  #wireTap: WireTap | undefined;
  /** The events that were already published when `tapWire` began to count copies. Each is assumed to have one copy. */
  #publishedBeforeTap: [eventId: string, copies: number][] = [];

  private constructor(
    world: World,
    servers: FaultServers,
    addresses: TestServers,
    options: LabOptions,
  ) {
    this.world = world;
    this.servers = servers;
    this.#addresses = addresses;
    this.#options = options;
    this.contracts = selectContracts(options.domain);
    this.registry = createRegistry(this.contracts);
    this.writeLog = new WriteLog(join(servers.dataDir, `${this.prefix}-ledger.jsonl`));
    this.events = new EventWriter(
      world.client,
      this.prefix,
      this.registry,
      this.writeLog,
    );
    this.rest = new RestWrites(this.writeLog);
  }

  static async open(servers: FaultServers, options: LabOptions): Promise<Lab> {
    const { ownServers } = options;
    try {
      const {
        stop: _,
        amqpHosts: __,
        listQueues: ___,
        env = {},
        ...urls
      } = ownServers ?? { stop: undefined };
      const addresses = { ...testServers(), ...urls };
      return new Lab(await createWorld(env, addresses), servers, addresses, options);
    } catch (error) {
      await ownServers?.stop();
      throw error;
    }
  }

  get prefix(): string {
    return this.world.env.DB_PREFIX;
  }
  /** The vhost's name, as used in management API paths. */
  get vhost(): string {
    return new URL(this.world.env.AMQP_URL).pathname.slice(1);
  }
  get client(): MongoClient {
    return this.world.client;
  }
  readonly database: GetDatabase = (service): Db =>
    this.client.db(
      `${this.prefix}_${this.#options.sharedDatabase.includes(service) ? SHARED : service}`,
    );

  /** Starts a node as a child process, and waits until it is ready. Its log is `{dataDir}/{prefix}-{name}.log`. */
  async start(name: string, options: NodeOptions): Promise<FaultNode> {
    const { MONGO_URL } = this.world.env;
    const AMQP_URL = this.#nodesAmqpUrl();
    const env = {
      ...NODE_SETTINGS,
      FAULT_DOMAIN: this.#options.domain,
      FAULT_SHARED_DATABASE: this.#options.sharedDatabase.join(","),
      DB_PREFIX: this.prefix,
      MONGO_URL,
      AMQP_URL,
      TRANSPORTER_URL: AMQP_URL,
    };
    const node = new FaultNode(
      name,
      options,
      env,
      join(this.servers.dataDir, `${this.prefix}-${name}.log`),
    );
    this.#nodes.push(node);
    await node.start();
    return node;
  }

  #nodesAmqpUrl(): string {
    const { AMQP_URL } = this.world.env;
    const { amqpHosts } = this.#options.ownServers ?? {};
    return amqpHosts ? AMQP_URL.replace(new URL(AMQP_URL).host, amqpHosts) : AMQP_URL;
  }

  /**
   * Starts a Moleculer broker without services, which can call actions like the operators' shell. It stops when the lab
   * closes.
   */
  connectOperator(): Promise<ServiceBroker> {
    const transporter = createTransporter(this.world.env) as never;
    return this.world.startBroker({
      contracts: this.contracts,
      services: [],
      broker: { transporter },
    });
  }

  get nodes(): readonly FaultNode[] {
    return this.#nodes;
  }

  /** Calls `write` at a fixed rate, until the returned load is stopped or the lab closes. */
  startLoad(perSecond: number, write: () => Promise<unknown>): Load {
    // A machine that also runs other tests may not keep up with the rate. The writes in flight are limited there,
    // because they would otherwise pile up until they time out.
    const maxInFlight =
      this.#options.timeoutFactor > 1 ? perSecond : Number.POSITIVE_INFINITY;
    const load = new Load(perSecond, write, maxInFlight);
    this.#loads.push(load);
    return load;
  }

  /**
   * Records a measurement with the limits that the design guarantees. If the value is outside the limits, the scenario
   * continues, but fails at the end.
   */
  expectWithin(
    description: string,
    value: number,
    unit: string,
    limit: { atMost?: number; atLeast?: number },
  ): void {
    const { atMost = Number.POSITIVE_INFINITY, atLeast = Number.NEGATIVE_INFINITY } =
      limit;
    this.measurements.push({
      what: description,
      value,
      unit,
      ...limit,
      kept: value <= atMost && value >= atLeast,
    });
  }

  /**
   * Binds an extra queue to all events, so that `check` can count how often each event was published. Don't use it to
   * test unroutable events, because the extra queue makes every event routable.
   */
  async tapWire(): Promise<WireTap> {
    this.#wireTap = await WireTap.open(this.world.env.AMQP_URL);
    this.#publishedBeforeTap = (await this.readRows())
      .filter(({ published }) => published)
      .map(({ eventId }) => [eventId, 1]);
    return this.#wireTap;
  }

  /**
   * Starts all services of the product except the relay in one node, which is restarted if it dies. Until the lab
   * closes, simulated users file tickets, pay for court bookings and hire a tradesperson.
   */
  async addProduct(): Promise<{ readonly summary: string }> {
    const services = allServices.filter((name) => name !== "relay");
    const [productNode, relay] = await Promise.all([
      this.start("home", {
        services,
        restart: true,
        env: buildSandboxSettings(await this.openSandbox()),
      }),
      this.start("settling", { services: ["relay"] }),
    ]);
    const fixture = await createFixture(new Rest(productNode.url));
    const getUrl = (): string => productNode.url;
    const users = [
      this.addResident(fixture, getUrl),
      this.addCourtBooker(fixture, getUrl),
      this.addQuoteCustomer(fixture, getUrl),
    ];
    await relay.stop();
    return {
      get summary() {
        return users.map(({ summary }) => summary).join("; ");
      },
    };
  }

  addResident(fixture: BuildingFixture, getUrl: () => string): Resident {
    const resident = new Resident(this.writeLog, fixture, getUrl);
    this.#users.push(resident);
    return resident;
  }

  /**
   * Starts a simulated payment provider, which runs until the lab closes. A node needs its address in its settings to
   * use it.
   */
  async openSandbox(host = "127.0.0.1"): Promise<Sandbox> {
    this.#sandbox = await startSandbox({ host, secret: SANDBOX_SECRET, lateMs: 500 });
    // Limits the delay between webhook retries, which would otherwise grow to a minute during an outage.
    this.#sandbox.webhooks.longestPauseMs = 2_000;
    return this.#sandbox;
  }

  /** Adds a simulated user who books a sports court and pays for it. Call `openSandbox` first. */
  addCourtBooker(fixture: BuildingFixture, getUrl: () => string): CourtBooker {
    if (!this.#sandbox) throw new Error("Nobody can pay: open the sandbox first.");
    this.#sandbox.webhooks.url = getWebhookUrl({ url: getUrl() });
    const booker = new CourtBooker(this.#sandbox, fixture, getUrl);
    this.#users.push(booker);
    return booker;
  }

  /**
   * Adds a simulated user who hires a tradesperson. Call `addCourtBooker` first, because it sets the URL for payment
   * webhooks.
   */
  addQuoteCustomer(fixture: BuildingFixture, getUrl: () => string): QuoteCustomer {
    const customer = new QuoteCustomer(fixture, getUrl);
    this.#users.push(customer);
    return customer;
  }

  /**
   * Adds a simulated manager who charges the fee plan `planId` and records payments. Call `addCourtBooker` first,
   * because it sets the URL for payment webhooks.
   */
  addTreasurer(
    fixture: BuildingFixture,
    planId: string,
    getUrl: () => string,
  ): Treasurer {
    this.#treasurer = new Treasurer(fixture, planId, getUrl);
    this.#users.push(this.#treasurer);
    return this.#treasurer;
  }

  /**
   * Checks that the relay's saved resume token has not passed any unpublished outbox row (invariant I5). Violations are
   * stored, and `check` reports them at the end.
   */
  async checkResumeToken(): Promise<void> {
    this.#tokenFindings.push(
      ...(await findRowsPassedByToken(this.client, this.database, this.contracts)),
    );
  }

  async readRows(): Promise<RowFacts[]> {
    const rows = await readRows(this.database, this.contracts);
    // Removes duplicates, because the outbox of services that share a database is read once for each of them.
    return [...new Map(rows.map((row) => [row.id, row])).values()];
  }
  async readConsumers(rows: readonly RowFacts[]): Promise<ConsumerFacts[]> {
    const consumerContracts = this.contracts.filter(
      ({ consumes }) => consumes.length > 0,
    );
    return Promise.all(
      consumerContracts.map((contract) => readConsumer(this.database, contract, rows)),
    );
  }

  /** Sends a request to RabbitMQ's management API. */
  management(
    method: string,
    path: string,
    body?: object,
  ): ReturnType<typeof callManagementApi> {
    return callManagementApi(method, path, body, this.#addresses);
  }

  /** Returns the number of ready and unacknowledged messages in each of the services' queues. */
  async readQueueDepths(): Promise<{ name: string; messages: number }[]> {
    const queueNames = buildTopology(this.registry).queues.map(({ name }) => name);
    const queues: {
      name: string;
      messages?: number;
    }[] = await (this.#options.ownServers?.listQueues?.(this.vhost) ??
      this.management("GET", `/api/queues/${this.vhost}?columns=name,messages`));
    return queues
      .filter(({ name }) => queueNames.includes(name))
      .map(({ name, messages = Number.NaN }) => ({ name, messages }));
  }

  async findDueJobs(): Promise<{ service: string; id: string }[]> {
    const jobsByService = await Promise.all(
      this.contracts.map(async ({ service }) => {
        const dueJobs = await this.database(service)
          .collection(JOBS)
          .find({ dueAt: { $lte: new Date() } })
          .toArray();
        return dueJobs.map(({ _id }) => ({ service, id: String(_id) }));
      }),
    );
    return jobsByService.flat();
  }

  /**
   * Pauses the simulated users, and waits until the system is quiet. That means that all outbox rows are published,
   * every consumer has handled or dead-lettered its events, the queues are empty, and no job is due.
   * @returns false on timeout, in which case the checker later reports the pending work
   */
  waitForQuiet(deadlineMs: number): Promise<boolean> {
    return this.#waitForQuietUntil(
      performance.now() + deadlineMs * this.#options.timeoutFactor,
    );
  }

  async #waitForQuietUntil(deadline: number): Promise<boolean> {
    const remainingMs = (): number => Math.max(0, deadline - performance.now());
    const areEventsProcessed = this.#createProcessedCheck();
    for (const user of this.#users) user.pause();
    try {
      await waitFor(() => this.#users.every(({ isBusy }) => !isBusy), {
        deadlineMs: remainingMs(),
        message: "the inhabitants' answers",
      });
      await waitFor(areEventsProcessed, {
        deadlineMs: remainingMs(),
        message: "all events at their end",
        everyMs: 200,
      });
      let idlePolls = 0;
      const hasStayedIdle = async (): Promise<boolean> => {
        idlePolls =
          (await this.#hasNoQueuedWork()) && (await areEventsProcessed())
            ? idlePolls + 1
            : 0;
        return idlePolls === REQUIRED_IDLE_POLLS;
      };
      await waitFor(hasStayedIdle, {
        deadlineMs: remainingMs(),
        message: "empty queues and no job",
        everyMs: POLL_INTERVAL_MS,
      });
      return true;
    } catch {
      return false;
    } finally {
      for (const user of this.#users) user.resume();
    }
  }

  /**
   * Waits until the system has no work in progress.
   * @throws an error that describes the pending work, if the wait times out
   */
  async requireQuiet(deadlineMs: number): Promise<void> {
    if (await this.waitForQuiet(deadlineMs)) return;
    const seconds = (deadlineMs * this.#options.timeoutFactor) / 1_000;
    throw new Error(`Not quiet after ${seconds} s: ${await this.describePendingWork()}`);
  }

  /**
   * Returns a function that checks whether all events are published and consumed. There may be 200,000 outbox rows, and
   * a consumed event stays consumed. So after one success, the function reads the rows again only if their number has
   * changed.
   */
  #createProcessedCheck(): () => Promise<boolean> {
    const databases = this.contracts.map(({ service }) => this.database(service));
    const countRows = (db: Db): Promise<number> =>
      db.collection(OUTBOX).countDocuments({ fence: { $ne: true } });
    let processedCounts: string | undefined;
    return async () => {
      const unpublishedCounts = await Promise.all(databases.map(countUnpublished));
      if (unpublishedCounts.some((count) => count > 0)) return false;
      const counts = (await Promise.all(databases.map(countRows))).join();
      if (counts !== processedCounts && (await this.#areEventsConsumed()))
        processedCounts = counts;
      return counts === processedCounts;
    };
  }

  async #areEventsConsumed(): Promise<boolean> {
    const rows = await this.readRows();
    return areConsumed(rows, await this.readConsumers(rows));
  }

  async #hasNoQueuedWork(): Promise<boolean> {
    const [queues, jobs] = await Promise.all([
      this.readQueueDepths(),
      this.findDueJobs(),
    ]);
    return jobs.length === 0 && areEmpty(queues);
  }

  /** Describes the work that `waitForQuiet` is still waiting for, in one line. */
  async describePendingWork(): Promise<string> {
    const [queues, jobs, rows] = await Promise.all([
      this.readQueueDepths(),
      this.findDueJobs(),
      this.readRows(),
    ]);
    return this.#formatPendingWork({
      queues,
      jobs,
      rows,
      consumers: await this.readConsumers(rows),
    });
  }

  #formatPendingWork({ queues, jobs, rows, consumers }: WorkState): string {
    const unpublishedCount = rows.filter(({ published }) => !published).length;
    const consumerBacklogs = consumers.map(
      (consumer) => `${consumer.name} ${countUnconsumed(consumer, rows)}`,
    );
    const queueDepths = queues
      .filter(({ messages }) => messages > 0)
      .map(({ name, messages }) => `${name} ${messages}`);
    const busyUserCount = this.#users.filter(({ isBusy }) => isBusy).length;
    const jobsByKind = Object.entries(
      Object.groupBy(jobs, ({ service, id }) => `${service} ${id.split("/", 1)[0]}`),
    );
    const jobCounts = jobsByKind.map(
      ([kind, jobsOfKind]) => `${kind} ${jobsOfKind?.length}`,
    );
    const formatList = (items: readonly string[]): string => items.join(", ") || "none";
    return `${busyUserCount} inhabitants wait for answers, ${unpublishedCount} rows unpublished; open: ${formatList(consumerBacklogs)}; queues: ${formatList(queueDepths)}; jobs: ${formatList(jobCounts)}`;
  }

  /**
   * Stops the load and waits until all work is done. It then runs the checker, which compares the recorded writes with
   * the databases and queues.
   */
  async check(deadlineMs = 60_000): Promise<Verdict> {
    await Promise.all([...this.#loads, ...this.#users].map((source) => source.stop()));
    const deadline = performance.now() + deadlineMs * this.#options.timeoutFactor;
    const { isQuiet, work } = await readWhenQuiet(
      () => this.#waitForQuietUntil(deadline),
      () => this.#readWork(deadline),
      () => countRows(this.database, this.contracts),
    );
    const wire = this.#wireTap
      ? new Map([...this.#publishedBeforeTap, ...(await this.#wireTap.readCounts())])
      : null;
    const bookErrors = this.#sandbox ? await this.#checkMoney() : [];
    const snapshot = {
      writes: this.writeLog.writes,
      ...work,
      wire,
      tokens: this.#tokenFindings,
      books: bookErrors,
    };
    return isQuiet
      ? checkSnapshot(snapshot)
      : { ...checkSnapshot(snapshot), moving: this.#formatPendingWork(snapshot) };
  }

  async #readWork(deadline: number): Promise<WorkState> {
    const queues = await this.#readFinalQueueDepths(deadline);
    const rows = await this.readRows();
    const [consumers, jobs] = await Promise.all([
      this.readConsumers(rows),
      this.findDueJobs(),
    ]);
    return { queues, rows, consumers, jobs };
  }

  async #checkMoney(): Promise<string[]> {
    const [billing, booking, marketplace] = [
      this.database("billing"),
      this.database("booking"),
      this.database("marketplace"),
    ];
    return [
      ...(await loadBookFaults(billing, booking)),
      ...(await checkDeals(billing, marketplace)),
      ...((await this.#treasurer?.findErrors(billing)) ?? []),
    ];
  }

  /**
   * Polls the queue depths until all queues are empty or the deadline has passed. It first waits until RabbitMQ's
   * statistics are up to date.
   */
  async #readFinalQueueDepths(
    deadline: number,
  ): Promise<{ name: string; messages: number }[]> {
    await delay(MAX_QUEUE_STATS_AGE_MS);
    for (;;) {
      const queues = await this.readQueueDepths();
      if (areEmpty(queues) || performance.now() > deadline) return queues;
      await delay(POLL_INTERVAL_MS);
    }
  }

  /**
   * Opens an AMQP channel, so that a scenario can send messages without the relay. Call the returned `close`
   * afterwards.
   */
  async openChannel(): Promise<{
    openChannel: amqp.ConfirmChannel;
    close: () => Promise<void>;
  }> {
    const connection = await amqp.connect(this.world.env.AMQP_URL, { noDelay: true });
    return {
      openChannel: await connection.createConfirmChannel(),
      close: () => connection.close(),
    };
  }

  /** Kills all nodes, and deletes the lab's vhost and databases. */
  async close(): Promise<void> {
    const stoppingUsers = this.#users.map((user) => user.stop(0));
    await Promise.all(this.#loads.map((load) => load.stop()));
    await Promise.all(this.#nodes.map((node) => node.end()));
    await Promise.all(stoppingUsers);
    await this.#sandbox?.close();
    await this.#wireTap?.close();
    await this.world.dispose().finally(() => this.#options.ownServers?.stop());
  }
}

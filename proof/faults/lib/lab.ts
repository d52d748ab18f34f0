/** A scenario's environment: an isolated world on the run's servers, with real processes, the ledger and the checker. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import amqp from "amqplib";
import type { ServiceBroker } from "moleculer";
import type { Db, MongoClient } from "mongodb";
import type { Registry } from "#backbone/contracts";
import { JOBS, OUTBOX, topologyOf } from "#backbone/operations";
import type { Contract } from "#shared/contract";
import { createRegistry } from "#shared/domain/registry";
import { createTransporter } from "#shared/node/transporter";
import { type Sandbox, startSandbox } from "../../../sandbox/server.ts";
import { readBooks } from "../../world/books.ts";
import { createWorld, type World } from "../../world/cluster.ts";
import { countUnpublished } from "../../world/outbox.ts";
import { paidAt, SECRET, webhooksOf } from "../../world/paying.ts";
import { allServices, Rest } from "../../world/product.ts";
import { management, type TestServers, testServers } from "../../world/servers.ts";
import { waitFor } from "../../world/waits.ts";
import { SHARED } from "../probe/documents.ts";
import { contractsOf, type Domain } from "../probe/domains.ts";
import { readAtRest, type Work } from "./at-rest.ts";
import {
  type ConsumerFacts,
  check,
  type Finding,
  type RowFacts,
  type Verdict,
} from "./checker.ts";
import { Dealer } from "./dealer.ts";
import { readDeals } from "./deals.ts";
import { EventWriter, Load } from "./events.ts";
import { FaultNode, type NodeOptions } from "./fault-node.ts";
import { Guest } from "./guest.ts";
import { type Settled, settle } from "./house.ts";
import type { Inhabitant } from "./inhabitant.ts";
import { Ledger } from "./ledger.ts";
import { Resident } from "./resident.ts";
import { RestWrites } from "./rest-writes.ts";
import type { KeptPromise, OwnServers } from "./scenario.ts";
import type { FaultServers } from "./servers.ts";
import {
  areConsumed,
  countRows,
  type DatabaseOf,
  openFor,
  readConsumer,
  readRows,
} from "./snapshot.ts";
import { tokenFindings } from "./token.ts";
import { Treasurer } from "./treasurer.ts";
import { Wire } from "./wire.ts";

export const ADMIN_PASSWORD = "correct horse battery";

/** A short lease and sweep interval speed up the run; the invariants don't depend on them. */
const SETTINGS = {
  NODE_ENV: "test",
  ADMIN_PASSWORD,
  RATE_LIMIT_PER_MINUTE: "0",
  RATE_LIMIT_AUTH_PER_MINUTE: "0",
  RELAY_LEASE_MS: "1000",
  RELAY_SWEEP_MS: "2000",
  SEED_DEMO: "false",
};

/** The services of a single process that runs the whole probe world. */
export const ALL = ["gateway", "probe", "relay", "alpha", "beta"];

/** A relay that sweeps only at its start. Its delivery check would mend a loss that the scenario is there to find. */
export const RELAY_WITHOUT_CHECK: NodeOptions = {
  services: ["relay"],
  env: { RELAY_SWEEP_MS: "600000" },
};

export interface LabOptions {
  domain: Domain;
  /** Consumers that share a database. */
  sharedDatabase: readonly string[];
  /** Servers to use instead of the run's. They stop when the lab closes. */
  own: OwnServers | undefined;
  /** Multiplies the time that `quiet` and `check` wait. Above 1, other tests share the machine. */
  patience: number;
}

/** The number of consecutive idle polls after which the system counts as quiet. */
const STILL_LOOKS = 4;
const LOOK_MS = 300;
/** RabbitMQ samples queue depths every 5 s regardless of its settings, so a value can be 6 s old (measured). */
const FIGURES_AGE_MS = 6_000;

const areEmpty = (queues: readonly { messages: number }[]): boolean =>
  queues.every(({ messages }) => messages === 0);

export class Lab {
  readonly world: World;
  readonly servers: FaultServers;
  readonly contracts: readonly Contract[];
  readonly registry: Registry;
  readonly ledger: Ledger;
  readonly events: EventWriter;
  readonly rest: RestWrites;
  readonly promises: KeptPromise[] = [];
  readonly #options: LabOptions;
  readonly #addresses: TestServers;
  readonly #nodes: FaultNode[] = [];
  readonly #tokens: Finding[] = [];
  readonly #loads: Load[] = [];
  readonly #inhabitants: Inhabitant[] = [];
  /** The sandbox payment provider. */
  #sandbox: Sandbox | undefined;
  #treasurer: Treasurer | undefined;
  #wire: Wire | undefined;
  /** Events published before the wire tap was opened. */
  #beforeWire: [eventId: string, copies: number][] = [];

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
    this.contracts = contractsOf(options.domain);
    this.registry = createRegistry(this.contracts);
    this.ledger = new Ledger(join(servers.dataDir, `${this.prefix}-ledger.jsonl`));
    this.events = new EventWriter(world.client, this.prefix, this.registry, this.ledger);
    this.rest = new RestWrites(this.ledger);
  }

  static async open(servers: FaultServers, options: LabOptions): Promise<Lab> {
    const { own } = options;
    try {
      const {
        stop: _,
        amqpHosts: __,
        listQueues: ___,
        env = {},
        ...urls
      } = own ?? { stop: undefined };
      const addresses = { ...testServers(), ...urls };
      return new Lab(await createWorld(env, addresses), servers, addresses, options);
    } catch (error) {
      await own?.stop();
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
  readonly database: DatabaseOf = (service): Db =>
    this.client.db(
      `${this.prefix}_${this.#options.sharedDatabase.includes(service) ? SHARED : service}`,
    );

  /** Starts a process and waits for its broker. It logs to `{dataDir}/{prefix}-{name}.log`. */
  async start(name: string, options: NodeOptions): Promise<FaultNode> {
    const { MONGO_URL } = this.world.env;
    const AMQP_URL = this.#nodesAmqpUrl();
    const env = {
      ...SETTINGS,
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
    const { amqpHosts } = this.#options.own ?? {};
    return amqpHosts ? AMQP_URL.replace(new URL(AMQP_URL).host, amqpHosts) : AMQP_URL;
  }

  /** Joins the cluster as a node without services, like the operators' shell, until the lab closes. */
  operator(): Promise<ServiceBroker> {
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

  /** Calls `write` at a fixed rate, until it is stopped or the lab closes. */
  load(perSecond: number, write: () => Promise<unknown>): Load {
    // A shared machine may not manage the rate, and writes would pile up until they time out.
    const mostOpen = this.#options.patience > 1 ? perSecond : Number.POSITIVE_INFINITY;
    const load = new Load(perSecond, write, mostOpen);
    this.#loads.push(load);
    return load;
  }

  /** Reports a measurement against a limit that the design guarantees. The scenario fails if the limit is violated. */
  promise(
    what: string,
    value: number,
    unit: string,
    limit: { atMost?: number; atLeast?: number },
  ): void {
    const { atMost = Number.POSITIVE_INFINITY, atLeast = Number.NEGATIVE_INFINITY } =
      limit;
    this.promises.push({
      what,
      value,
      unit,
      ...limit,
      kept: value <= atMost && value >= atLeast,
    });
  }

  /** An independent queue that gets a copy of every event from now on; counted by `check`. Not for unroutable events. */
  async tapWire(): Promise<Wire> {
    this.#wire = await Wire.open(this.world.env.AMQP_URL);
    this.#beforeWire = (await this.rows())
      .filter(({ published }) => published)
      .map(({ eventId }) => [eventId, 1]);
    return this.#wire;
  }

  /**
   * Starts all of the product's services in one process, which restarts if it dies. Until the lab closes, simulated
   * users file tickets, pay for court bookings and hire a provider.
   */
  async addProduct(): Promise<{ readonly told: string }> {
    const services = allServices.filter((name) => name !== "relay");
    const [home, relay] = await Promise.all([
      this.start("home", {
        services,
        restart: true,
        env: paidAt(await this.openSandbox()),
      }),
      this.start("settling", { services: ["relay"] }),
    ]);
    const settled = await settle(new Rest(home.url));
    const urlOf = (): string => home.url;
    const inhabitants = [
      this.addResident(settled, urlOf),
      this.addGuest(settled, urlOf),
      this.addDealer(settled, urlOf),
    ];
    await relay.stop();
    return {
      get told() {
        return inhabitants.map(({ told }) => told).join("; ");
      },
    };
  }

  addResident(settled: Settled, urlOf: () => string): Resident {
    const resident = new Resident(this.ledger, settled, urlOf);
    this.#inhabitants.push(resident);
    return resident;
  }

  /** Starts a sandbox payment provider until the lab closes. `paidAt` configures a node to use it. */
  async openSandbox(host = "127.0.0.1"): Promise<Sandbox> {
    this.#sandbox = await startSandbox({ host, secret: SECRET, lateMs: 500 });
    // Caps the webhook backoff, which would otherwise reach a minute after an outage.
    this.#sandbox.webhooks.longestPauseMs = 2_000;
    return this.#sandbox;
  }

  /** Requires `openSandbox` first. */
  addGuest(settled: Settled, urlOf: () => string): Guest {
    if (!this.#sandbox) throw new Error("Nobody can pay: open the sandbox first.");
    this.#sandbox.webhooks.url = webhooksOf({ url: urlOf() });
    const guest = new Guest(this.#sandbox, settled, urlOf);
    this.#inhabitants.push(guest);
    return guest;
  }

  /** Requires `addGuest` first, which sets the sandbox's webhook URL. */
  addDealer(settled: Settled, urlOf: () => string): Dealer {
    const dealer = new Dealer(settled, urlOf);
    this.#inhabitants.push(dealer);
    return dealer;
  }

  /** Requires `addGuest` first, and the id from `planFees`. */
  addTreasurer(settled: Settled, planId: string, urlOf: () => string): Treasurer {
    this.#treasurer = new Treasurer(settled, planId, urlOf);
    this.#inhabitants.push(this.#treasurer);
    return this.#treasurer;
  }

  /** Checks I5 now: every unpublished row must come after the saved resume token. */
  async checkToken(): Promise<void> {
    this.#tokens.push(
      ...(await tokenFindings(this.client, this.database, this.contracts)),
    );
  }

  async rows(): Promise<RowFacts[]> {
    const rows = await readRows(this.database, this.contracts);
    // Deduplicates, because services that share a database also share an outbox.
    return [...new Map(rows.map((row) => [row.id, row])).values()];
  }
  async consumers(rows: readonly RowFacts[]): Promise<ConsumerFacts[]> {
    const consuming = this.contracts.filter(({ consumes }) => consumes.length > 0);
    return Promise.all(
      consuming.map((contract) => readConsumer(this.database, contract, rows)),
    );
  }

  /** RabbitMQ's management API. */
  management(method: string, path: string, body?: object): ReturnType<typeof management> {
    return management(method, path, body, this.#addresses);
  }

  /** Messages (ready and unacked) in every queue of the world. */
  async queues(): Promise<{ name: string; messages: number }[]> {
    const known = topologyOf(this.registry).queues.map(({ name }) => name);
    const found: {
      name: string;
      messages?: number;
    }[] = await (this.#options.own?.listQueues?.(this.vhost) ??
      this.management("GET", `/api/queues/${this.vhost}?columns=name,messages`));
    return found
      .filter(({ name }) => known.includes(name))
      .map(({ name, messages = Number.NaN }) => ({ name, messages }));
  }

  async dueJobs(): Promise<{ service: string; id: string }[]> {
    const all = await Promise.all(
      this.contracts.map(async ({ service }) => {
        const due = await this.database(service)
          .collection(JOBS)
          .find({ dueAt: { $lte: new Date() } })
          .toArray();
        return due.map(({ _id }) => ({ service, id: String(_id) }));
      }),
    );
    return all.flat();
  }

  /**
   * Pauses the simulated users and waits for quiescence: all rows published, every event handled or dead-lettered by
   * every consumer, queues empty, and no job due.
   * @returns false on timeout; the checker then reports what is pending
   */
  quiet(deadlineMs: number): Promise<boolean> {
    return this.#quietBy(performance.now() + deadlineMs * this.#options.patience);
  }

  async #quietBy(deadline: number): Promise<boolean> {
    const left = (): number => Math.max(0, deadline - performance.now());
    const isEnded = this.#watchEnds();
    for (const inhabitant of this.#inhabitants) inhabitant.hold();
    try {
      await waitFor(() => this.#inhabitants.every(({ isBusy }) => !isBusy), {
        deadlineMs: left(),
        message: "the inhabitants' answers",
      });
      await waitFor(isEnded, {
        deadlineMs: left(),
        message: "all events at their end",
        everyMs: 200,
      });
      let looks = 0;
      const still = async (): Promise<boolean> => {
        looks = (await this.#isEmpty()) && (await isEnded()) ? looks + 1 : 0;
        return looks === STILL_LOOKS;
      };
      await waitFor(still, {
        deadlineMs: left(),
        message: "empty queues and no job",
        everyMs: LOOK_MS,
      });
      return true;
    } catch {
      return false;
    } finally {
      for (const inhabitant of this.#inhabitants) inhabitant.goOn();
    }
  }

  /** Like `quiet`. @throws Error that names what is still moving */
  async mustBeQuiet(deadlineMs: number): Promise<void> {
    if (await this.quiet(deadlineMs)) return;
    const seconds = (deadlineMs * this.#options.patience) / 1_000;
    throw new Error(`Not quiet after ${seconds} s: ${await this.moving()}`);
  }

  /** An event that has ended stays so. The rows, of which there may be 200,000, are read again only when their number changes. */
  #watchEnds(): () => Promise<boolean> {
    const databases = this.contracts.map(({ service }) => this.database(service));
    const countRows = (db: Db): Promise<number> =>
      db.collection(OUTBOX).countDocuments({ fence: { $ne: true } });
    let endedWith: string | undefined;
    return async () => {
      const open = await Promise.all(databases.map(countUnpublished));
      if (open.some((count) => count > 0)) return false;
      const counts = (await Promise.all(databases.map(countRows))).join();
      if (counts !== endedWith && (await this.#isConsumed())) endedWith = counts;
      return counts === endedWith;
    };
  }

  async #isConsumed(): Promise<boolean> {
    const rows = await this.rows();
    return areConsumed(rows, await this.consumers(rows));
  }

  async #isEmpty(): Promise<boolean> {
    const [queues, jobs] = await Promise.all([this.queues(), this.dueJobs()]);
    return jobs.length === 0 && areEmpty(queues);
  }

  /** Describes the work that `quiet` is still waiting for, in one line. */
  async moving(): Promise<string> {
    const [queues, jobs, rows] = await Promise.all([
      this.queues(),
      this.dueJobs(),
      this.rows(),
    ]);
    return this.#movingIn({ queues, jobs, rows, consumers: await this.consumers(rows) });
  }

  #movingIn({ queues, jobs, rows, consumers }: Work): string {
    const unpublished = rows.filter(({ published }) => !published).length;
    const open = consumers.map((one) => `${one.name} ${openFor(one, rows)}`);
    const full = queues
      .filter(({ messages }) => messages > 0)
      .map(({ name, messages }) => `${name} ${messages}`);
    const busy = this.#inhabitants.filter(({ isBusy }) => isBusy).length;
    const waiting = Object.entries(
      Object.groupBy(jobs, ({ service, id }) => `${service} ${id.split("/", 1)[0]}`),
    );
    const due = waiting.map(([kind, some]) => `${kind} ${some?.length}`);
    const list = (things: readonly string[]): string => things.join(", ") || "none";
    return `${busy} inhabitants wait for answers, ${unpublished} rows unpublished; open: ${list(open)}; queues: ${list(full)}; jobs: ${list(due)}`;
  }

  /** Waits for quiet, then compares everything with the ledger. */
  async check(deadlineMs = 60_000): Promise<Verdict> {
    await Promise.all([...this.#loads, ...this.#inhabitants].map((one) => one.stop()));
    const deadline = performance.now() + deadlineMs * this.#options.patience;
    const { isQuiet, work } = await readAtRest(
      () => this.#quietBy(deadline),
      () => this.#readWork(deadline),
      () => countRows(this.database, this.contracts),
    );
    const wire = this.#wire
      ? new Map([...this.#beforeWire, ...(await this.#wire.counts())])
      : null;
    const books = this.#sandbox ? await this.#readMoney() : [];
    const snapshot = {
      writes: this.ledger.writes,
      ...work,
      wire,
      tokens: this.#tokens,
      books,
    };
    return isQuiet
      ? check(snapshot)
      : { ...check(snapshot), moving: this.#movingIn(snapshot) };
  }

  async #readWork(deadline: number): Promise<Work> {
    const queues = await this.#queuesAtLast(deadline);
    const rows = await this.rows();
    const [consumers, jobs] = await Promise.all([this.consumers(rows), this.dueJobs()]);
    return { queues, rows, consumers, jobs };
  }

  async #readMoney(): Promise<string[]> {
    const [billing, booking, marketplace] = [
      this.database("billing"),
      this.database("booking"),
      this.database("marketplace"),
    ];
    return [
      ...(await readBooks(billing, booking)),
      ...(await readDeals(billing, marketplace)),
      ...((await this.#treasurer?.faults(billing)) ?? []),
    ];
  }

  /** Reads the final queue depths. It first waits out stale samples, then polls until the queues are empty or time is up. */
  async #queuesAtLast(deadline: number): Promise<{ name: string; messages: number }[]> {
    await delay(FIGURES_AGE_MS);
    for (;;) {
      const queues = await this.queues();
      if (areEmpty(queues) || performance.now() > deadline) return queues;
      await delay(LOOK_MS);
    }
  }

  /** A bare channel, for messages that no relay sends; close the connection when done. */
  async channel(): Promise<{ channel: amqp.ConfirmChannel; close: () => Promise<void> }> {
    const connection = await amqp.connect(this.world.env.AMQP_URL, { noDelay: true });
    return {
      channel: await connection.createConfirmChannel(),
      close: () => connection.close(),
    };
  }

  /** Ends every process and deletes vhost and databases. */
  async close(): Promise<void> {
    const leaving = this.#inhabitants.map((inhabitant) => inhabitant.stop(0));
    await Promise.all(this.#loads.map((load) => load.stop()));
    await Promise.all(this.#nodes.map((node) => node.end()));
    await Promise.all(leaving);
    await this.#sandbox?.close();
    await this.#wire?.close();
    await this.world.dispose().finally(() => this.#options.own?.stop());
  }
}

/**
 * A chaos run injects random faults under load. The load consists of REST writes, directly written events, and
 * simulated users who file tickets and pay. At the end, the checker looks for lost and duplicated events.
 */
import { setTimeout as delay } from "node:timers/promises";
import { percentile } from "#harness/figures";
import { buildSandboxSettings } from "#harness/paying";
import { allServices, Rest } from "#harness/product";
import { type ChaosKind, type ChaosStep, planFaults } from "./chaos-plan.ts";
import { formatVerdict, isClean } from "./checker.ts";
import type { FaultNode } from "./fault-node.ts";
import { createFixture } from "./fixture.ts";
import type { Lab } from "./lab.ts";
import type { ChaosResult } from "./report.ts";
import { createFeePlan } from "./treasurer.ts";

export interface ChaosOptions {
  seed: number;
  minutes: number;
  /** The mean time between two faults, in milliseconds. */
  everyMs: number;
  /** The number of REST writes per second. The same number of events is also written directly to an outbox. */
  perSecond: number;
  onStep: (text: string) => void;
}

/** All services of the product except the gateway and the relay, which run in separate processes. */
const DOMAIN_SERVICES = allServices.filter(
  (name) => name !== "gateway" && name !== "relay",
);
const RESIDENT_COUNT = 4;
const HANG_MS = 4_000;
const QUIET_TIMEOUT_MS = 300_000;
/** How often the remaining work is logged while the run waits for the system to recover. */
const PROGRESS_INTERVAL_MS = 20_000;

export class Chaos {
  readonly #lab: Lab;
  readonly #options: ChaosOptions;
  readonly #faultCounts: Partial<Record<ChaosKind, number>> = {};
  #nodes: FaultNode[] = [];
  #kills = 0;
  #backgroundTasks: Promise<unknown>[] = [];
  #isServerDown = false;

  constructor(lab: Lab, options: ChaosOptions) {
    this.#lab = lab;
    this.#options = options;
  }

  /** The number of faults of each kind so far. An interrupted run prints these counts. */
  get faults(): Readonly<Partial<Record<ChaosKind, number>>> {
    return this.#faultCounts;
  }
  get kills(): number {
    return this.#kills;
  }

  async run(): Promise<ChaosResult> {
    const { seed, minutes, everyMs, perSecond } = this.#options;
    const gateways = await this.#startAll();
    let turn = 0;
    const getUrl = (): string => (gateways[turn++ % gateways.length] as FaultNode).url;
    const fixture = await createFixture(new Rest(getUrl()));
    const planId = await createFeePlan(fixture);
    const residents = Array.from({ length: RESIDENT_COUNT }, () =>
      this.#lab.addResident(fixture, getUrl),
    );
    const booker = this.#lab.addCourtBooker(fixture, getUrl);
    const customer = this.#lab.addQuoteCustomer(fixture, getUrl);
    const treasurer = this.#lab.addTreasurer(fixture, planId, getUrl);
    const loads = [
      ...residents,
      booker,
      customer,
      treasurer,
      this.#lab.startLoad(perSecond, () => this.#lab.rest.write(getUrl())),
      this.#lab.startLoad(perSecond, () => this.#lab.events.write()),
    ];
    const startedAt = performance.now();
    for (const step of planFaults(seed, minutes * 60_000, everyMs)) {
      await delayUntil(startedAt + step.atMs);
      await this.#injectFault(step).catch((error: unknown) =>
        this.#options.onStep(`${step.kind}: ${String(error)}`),
      );
    }
    await delayUntil(startedAt + minutes * 60_000);
    await Promise.all(loads.map((load) => load.stop()));
    await Promise.all(this.#backgroundTasks);
    const stoppedAt = performance.now();
    const { onStep } = this.#options;
    // Reading the pending work fails while a server is still down, and the error is then logged instead.
    const reportProgress = (): Promise<void> =>
      this.#lab
        .describePendingWork()
        .then(onStep, (error: unknown) => onStep(String(error)));
    const progressTimer = setInterval(reportProgress, PROGRESS_INTERVAL_MS);
    await this.#lab.waitForQuiet(QUIET_TIMEOUT_MS);
    clearInterval(progressTimer);
    const healedMs = performance.now() - stoppedAt;
    const verdict = await this.#lab.check();
    const { byStatus, responses } = this.#lab.rest;
    const unexpectedErrors = this.#nodes.flatMap(({ log }) => findUnexpectedErrors(log));
    const durations = responses
      .filter(({ status }) => status === 201)
      .map(({ ms }) => ms);
    return {
      seed,
      minutes,
      everyMs,
      faults: Object.fromEntries(Object.entries(this.#faultCounts)),
      kills: this.#kills,
      tickets: [...residents, booker, customer, treasurer]
        .map(({ summary }) => summary)
        .join("; "),
      accepted: verdict.accepted,
      events: verdict.events,
      restP99Ms: percentile(durations, 0.99),
      byStatus: Object.fromEntries(Object.entries(byStatus)),
      unexpected: unexpectedErrors,
      healedMs,
      verdict: formatVerdict(verdict, 5),
      passed: isClean(verdict) && unexpectedErrors.length === 0,
    };
  }

  /** Starts two nodes for each group of services, and returns the two gateway nodes. */
  async #startAll(): Promise<FaultNode[]> {
    const env = buildSandboxSettings(await this.#lab.openSandbox());
    const start = (name: string, services: string[]) =>
      this.#lab.start(name, { services, restart: true, env });
    const gateways = await Promise.all(
      ["front-1", "front-2"].map((name) => start(name, ["gateway", "probe"])),
    );
    const otherNodes = await Promise.all([
      ...["relay-1", "relay-2"].map((name) => start(name, ["relay"])),
      ...["alpha-1", "alpha-2"].map((name) => start(name, ["alpha"])),
      ...["beta-1", "beta-2"].map((name) => start(name, ["beta"])),
      ...["home-1", "home-2"].map((name) => start(name, DOMAIN_SERVICES)),
    ]);
    this.#nodes = [...gateways, ...otherNodes];
    return gateways;
  }

  async #injectFault({ kind, victim }: ChaosStep): Promise<void> {
    const isServerFault = kind === "kill mongod" || kind === "kill RabbitMQ";
    // MongoDB and RabbitMQ are never down at the same time, because recovery needs the other server.
    if (isServerFault && this.#isServerDown) return;
    this.#faultCounts[kind] = (this.#faultCounts[kind] ?? 0) + 1;
    if (kind === "kill a node") return this.#killNode(victim);
    if (kind === "hang a node") return this.#hangNode(victim);
    if (kind === "close connections") return this.#closeConnections(victim);
    return this.#killServer(
      kind === "kill mongod" ? this.#lab.servers.mongo : this.#lab.servers.rabbit,
      kind,
    );
  }

  #pickRunningNode(victim: number): FaultNode | undefined {
    const runningNodes = this.#nodes.filter(({ isUp }) => isUp);
    return runningNodes[Math.floor(victim * runningNodes.length)];
  }

  async #killNode(victim: number): Promise<void> {
    // If no node is running, a node that is still starting is killed instead.
    const node =
      this.#pickRunningNode(victim) ??
      this.#nodes[Math.floor(victim * this.#nodes.length)];
    await node?.kill();
    this.#kills++;
  }

  async #hangNode(victim: number): Promise<void> {
    const node = this.#pickRunningNode(victim);
    node?.hang();
    this.#runLater(HANG_MS, async () => node?.wake());
  }

  /** Makes RabbitMQ close all connections of one node. */
  async #closeConnections(victim: number): Promise<void> {
    const node = this.#pickRunningNode(victim);
    if (!node) return;
    const nodeId = `${this.#lab.prefix}-${node.name}`;
    const connections: Connection[] = await this.#lab.management(
      "GET",
      "/api/connections?columns=name,client_properties",
    );
    const nodeConnections = connections.filter(({ client_properties: properties }) =>
      properties?.connection_name?.endsWith(nodeId),
    );
    await Promise.allSettled(
      nodeConnections.map(({ name }) =>
        this.#lab.management("DELETE", `/api/connections/${encodeURIComponent(name)}`),
      ),
    );
    this.#kills += nodeConnections.length > 0 ? 1 : 0;
  }

  async #killServer(
    server: { kill(): Promise<void>; start(): Promise<void> },
    description: string,
  ): Promise<void> {
    this.#isServerDown = true;
    this.#options.onStep(description);
    await server.kill();
    this.#kills++;
    this.#runLater(1_000, async () => {
      await server.start();
      this.#isServerDown = false;
    });
  }

  #runLater(ms: number, work: () => Promise<unknown>): void {
    this.#backgroundTasks.push(delay(ms).then(work));
  }
}

interface Connection {
  name: string;
  client_properties?: { connection_name?: string };
}

const delayUntil = (time: number): Promise<void> =>
  delay(Math.max(0, time - performance.now()));

/** Returns the log entries about unexpected errors in requests, with their stack traces. */
const findUnexpectedErrors = (log: string): string[] =>
  log.match(/Unexpected .* answering .*(?:\n\s+at .*)*/g) ?? [];

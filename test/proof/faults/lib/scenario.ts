/**
 * A scenario injects one kind of fault into real processes, and states what must still hold.
 * docs/contributors/faults.md lists all scenarios.
 */

import type { TestServers } from "#harness/servers";
import type { Env } from "#shared/settings/env";
import type { Domain } from "../probe/domains.ts";
import type { Verdict } from "./checker.ts";
import type { Lab } from "./lab.ts";

export interface Outcome {
  /** A sentence with figures that says what happened. It is printed and stored with the result. */
  happened: string;
  /**
   * The recovery time in milliseconds, from the fault or its end until work is normal. It is null if nothing has to
   * recover.
   */
  healedMs: number | null;
}

/** Servers that a scenario starts for itself. For each omitted address, the server that all scenarios share is used. */
export interface OwnServers extends Partial<TestServers> {
  /**
   * The hosts of a RabbitMQ cluster, separated by commas. The nodes under test get all of them, while the test itself
   * connects only to `amqpUrl`.
   */
  amqpHosts?: string;
  /** The settings of a product that is already running on these servers. The test then uses its databases and vhost. */
  env?: Partial<Env>;
  /** Reads the queue depths. If it is set, the test uses it instead of RabbitMQ's management API. */
  listQueues?(vhost: string): Promise<{ name: string; messages: number }[]>;
  stop(): Promise<void>;
}

export interface Scenario {
  /** The scenario's number in the table of docs/contributors/faults.md. Related scenarios can share a number. */
  readonly row: number;
  /** The scenario's unique name, in kebab-case. */
  readonly name: string;
  /** The description of the fault for the table in docs/contributors/faults.md. */
  readonly fault: string;
  /**
   * Includes the scenario in the short run of `npm run test:system`. With `beside`, the product and its simulated users
   * run at the same time. With `alone`, they don't.
   */
  readonly short?: "alone" | "beside";
  /**
   * Selects the service contracts to load when the scenario runs without the product. The default is the test services
   * (`probe`).
   */
  readonly domain?: Domain;
  /**
   * The reason why this scenario must run alone. If it is unset, the product and its simulated users run at the same
   * time.
   */
  readonly alone?: string;
  /** Starts dedicated servers, which replace the shared MongoDB or RabbitMQ. They are stopped after the scenario. */
  startServers?(dataDir: string): Promise<OwnServers>;
  /**
   * If true, the scenario runs in its own Linux network namespace, and is skipped where that is impossible. It can't
   * reach the shared servers there, so it needs `startServers`.
   */
  readonly needsNamespaces?: boolean;
  /** The consumers that must use one common database, to test that their inbox keys don't collide. */
  readonly sharedDatabase?: readonly string[];
  /** The scenario's timeout in milliseconds. The default is 120,000. */
  readonly deadlineMs?: number;
  /** Explains how the scenario imitates a fault that can't be caused for real on a test machine. */
  readonly approximation?: string;
  /**
   * Injects the fault and describes the outcome. It throws on unexpected behaviour, and records measurements with
   * `lab.expectWithin`. Afterwards, the runner waits until all work is done, and checks for lost and duplicated events.
   */
  run(lab: Lab): Promise<Outcome>;
}

/** Gives a scenario's definition its type. Each scenario file has `export default scenario({ ... })`. */
export const scenario = (definition: Scenario): Scenario => definition;

/** A measured value with the limits that the design guarantees for it. */
export interface Measurement {
  /** The name of the measured quantity, such as "longest time without an effect". */
  what: string;
  value: number;
  unit: string;
  /** The upper limit of `value`. `atLeast` is the lower limit. */
  atMost?: number;
  atLeast?: number;
  /** Whether the value is within its limits. */
  kept: boolean;
}

/**
 * Removes the measurements of durations. This is for a machine that also runs other tests, whose load would distort
 * them. A system that never recovers still fails, because the scenario times out.
 */
export const withoutDurations = (measurements: readonly Measurement[]): Measurement[] =>
  measurements.filter(({ unit }) => unit !== "s" && unit !== "ms");

export interface Result {
  row: number;
  name: string;
  fault: string;
  passed: boolean;
  /** Why the scenario failed; null if it passed. */
  error: string | null;
  happened: string;
  healedMs: number | null;
  /** The measurements that the scenario took, with their limits. */
  promises: Measurement[];
  /** The checker's findings, or null if the checker could not run. */
  verdict: Verdict | null;
  /** How the scenario imitates its fault, or null if the fault is real. */
  nearest: string | null;
  /** What the simulated users of the product did during the scenario, or why the product didn't run. */
  beside: string;
  /** The total duration of the scenario. */
  seconds: number;
  /**
   * The one-minute load average at the end of the scenario, divided by the number of CPUs. Above 1, the machine was
   * overloaded.
   */
  load: number;
}

/** A scenario injects one fault from docs/contributors/faults.md into real processes, and states what must hold. */
import type { Env } from "#shared/settings/env";
import type { TestServers } from "../../world/servers.ts";
import type { Domain } from "../probe/domains.ts";
import type { Verdict } from "./checker.ts";
import type { Lab } from "./lab.ts";

export interface Outcome {
  /** What happened: a sentence with figures, for docs/contributors/faults.md. */
  happened: string;
  /** From the fault (or its end) to normal work, milliseconds; null where nothing has to heal. */
  healedMs: number | null;
}

/** Omitted servers default to the run's. */
export interface OwnServers extends Partial<TestServers> {
  /** Hosts of a cluster, separated by commas: the processes get all of them, the runner that of `amqpUrl`. */
  amqpHosts?: string;
  /** The settings of a product already running on these servers. The world then uses its databases and vhost. */
  env?: Partial<Env>;
  /** Replaces the management API as the source of the queues' lengths. */
  listQueues?(vhost: string): Promise<{ name: string; messages: number }[]>;
  stop(): Promise<void>;
}

export interface Scenario {
  /** The scenario's row in the table of docs/contributors/faults.md. */
  readonly row: number;
  /** kebab-case, unique. */
  readonly name: string;
  readonly fault: string;
  /** Includes it in the short run of `npm run test:system`, either alone or with the product alongside. */
  readonly short?: "alone" | "beside";
  /** The contracts to load when the product doesn't run alongside; defaults to `probe`. */
  readonly domain?: Domain;
  /** If set, the reason why the product doesn't run alongside in the full run. */
  readonly alone?: string;
  /** Starts dedicated servers that replace the corresponding ones of the run. They stop with the scenario. */
  own?(dataDir: string): Promise<OwnServers>;
  /** It runs in a process with its own network, and is skipped where that can't be made. It needs `own`. */
  readonly needsNamespaces?: boolean;
  /** Consumers that share one database: an inbox key has to tell them apart. */
  readonly sharedDatabase?: readonly string[];
  /** The timeout; defaults to 120,000. */
  readonly deadlineMs?: number;
  /** How the scenario approximates a fault that can't be reproduced on one small machine. */
  readonly nearest?: string;
  /**
   * Injects the fault and describes the outcome; throws on unexpected behaviour. Limits are recorded with
   * `lab.promise`. Afterwards the runner waits for quiescence and runs the checker (`lab.check`).
   */
  run(lab: Lab): Promise<Outcome>;
}

/** Scenario files: `export default scenario({ ... })`. */
export const scenario = (definition: Scenario): Scenario => definition;

/** A measurement for which the design guarantees a limit. */
export interface KeptPromise {
  what: string;
  value: number;
  unit: string;
  /** The upper and lower limits. */
  atMost?: number;
  atLeast?: number;
  kept: boolean;
}

/** On a shared machine a duration measures the neighbours. What never heals still fails, at its scenario's deadline. */
export const withoutSpeed = (promises: readonly KeptPromise[]): KeptPromise[] =>
  promises.filter(({ unit }) => unit !== "s" && unit !== "ms");

export interface Result {
  row: number;
  name: string;
  fault: string;
  passed: boolean;
  /** Why the scenario failed; null if it passed. */
  error: string | null;
  happened: string;
  healedMs: number | null;
  promises: KeptPromise[];
  /** null if the checker was not reached. */
  verdict: Verdict | null;
  nearest: string | null;
  /** What the product running alongside did, or why it didn't run. */
  beside: string;
  /** The total duration. */
  seconds: number;
  /** One-minute load average at its end, over the number of CPUs: above 1 the machine was busy with other things. */
  load: number;
}

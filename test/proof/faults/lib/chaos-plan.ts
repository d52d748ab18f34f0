/** Plans the kind, time and target of each fault of a chaos run. The plan depends on a seed, so a run can be repeated. */

/** The kinds of fault with their relative frequencies. Killing a server is rare, because its restart is slow. */
const FAULT_WEIGHTS = [
  ["kill a node", 40],
  ["close connections", 24],
  ["hang a node", 8],
  ["kill mongod", 2],
  ["kill RabbitMQ", 1],
] as const;
export type ChaosKind = (typeof FAULT_WEIGHTS)[number][0];

export interface ChaosStep {
  /** The time of the fault, in milliseconds since the start of the run. */
  atMs: number;
  kind: ChaosKind;
  /** A number from 0 to 1 that selects the node to hit. For example, 0.5 selects the middle one of the running nodes. */
  victim: number;
}

/** Creates a seeded generator of random numbers from 0 to 1. The algorithm is mulberry32. */
export function createRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/**
 * Plans the faults of a run that lasts `lengthMs`. RabbitMQ restarts slowly, so a run of more than two minutes doesn't
 * kill it in the last minute.
 * @param everyMs the mean time between two faults
 */
export function planFaults(seed: number, lengthMs: number, everyMs: number): ChaosStep[] {
  const random = createRandom(seed);
  const steps: ChaosStep[] = [];
  for (let atMs = everyMs; atMs < lengthMs; atMs += everyMs * (0.5 + random())) {
    const kind = pickKind(random());
    const isLastMinute = atMs > lengthMs - 60_000 && lengthMs > 120_000;
    steps.push({
      atMs: Math.round(atMs),
      kind: isLastMinute && kind === "kill RabbitMQ" ? "kill a node" : kind,
      victim: random(),
    });
  }
  return steps;
}

function pickKind(value: number): ChaosKind {
  const total = FAULT_WEIGHTS.reduce((sum, [, weight]) => sum + weight, 0);
  let remaining = value * total;
  for (const [kind, weight] of FAULT_WEIGHTS) {
    remaining -= weight;
    if (remaining < 0) return kind;
  }
  return FAULT_WEIGHTS[0][0];
}

/**
 * `npm run simulate` runs the real decision logic of the relay and the consumers against a simulated database, broker
 * and clock. Each run has a random order of steps and faults. If a run violates an invariant, the command prints the
 * shortest sequence of steps that leads to the violation.
 *
 *   npm run simulate -- --runs 5000 --seed 7
 *   npm run simulate -- --mutant "no mandatory"   inserts a deliberate bug, which the simulation must detect
 */
import { parseArgs } from "node:util";
import { formatElapsed, run, StartError, say } from "../../../cli/terminal/say.ts";
import { mutants } from "./parts.ts";
import { simulate } from "./simulate.ts";

const DEFAULT_RUNS = 100_000;

run(async () => {
  const { runs, seed, mutant } = readArguments();
  const startedAt = performance.now();
  say(`${runs} runs, seed ${seed}${mutant ? `, mutant: ${mutant}` : ""}`);
  const report = await simulate({
    runs,
    seed,
    ...(mutant !== undefined && { parts: mutants[mutant] ?? {} }),
    onProgress: (done) =>
      done % 10_000 === 0 && say(`${done} runs, ${formatElapsed(startedAt)}`),
  });
  const { failure, actionCounts } = report;
  if (failure) {
    console.log(`${failure.fault}\n  ${failure.trace.join("\n  ")}`);
    say(
      `broken after ${report.runs} runs, ${formatElapsed(startedAt)}; repeat with: npm run simulate -- --runs ${runs} --seed ${seed}`,
    );
    process.exit(1);
  }
  say(
    `steps: ${Object.entries(actionCounts)
      .sort(([, a], [, b]) => b - a)
      .map(([name, count]) => `${name} ${count}`)
      .join(", ")}`,
  );
  say(
    `${report.runs} runs, seed ${seed}, no invariant broken, ${formatElapsed(startedAt)}`,
  );
});

function readArguments(): { runs: number; seed: number; mutant: string | undefined } {
  const { values } = parseCommandLine();
  const parseNumber = (name: "runs" | "seed", fallback: number): number => {
    const text = values[name] ?? String(fallback);
    if (!/^\d{1,9}$/.test(text))
      throw new StartError(`--${name} is "${text}"`, "give a whole number");
    return Number(text);
  };
  const { mutant } = values;
  if (mutant !== undefined && !(mutant in mutants))
    throw new StartError(
      `There is no mutant "${mutant}"`,
      `take one of: ${Object.keys(mutants).join(", ")}`,
    );
  return {
    runs: parseNumber("runs", DEFAULT_RUNS),
    seed: parseNumber("seed", Math.floor(Math.random() * 1e9)),
    mutant,
  };
}

function parseCommandLine() {
  try {
    return parseArgs({
      options: {
        runs: { type: "string" },
        seed: { type: "string" },
        mutant: { type: "string" },
      },
    });
  } catch (error) {
    throw new StartError(
      (error as Error).message.split(". ", 1)[0] as string,
      "take --runs N, --seed N, --mutant NAME",
    );
  }
}

/**
 * `npm run chaos` injects random faults under load, and then checks that no event was lost or applied twice.
 *
 *   npm run chaos -- --minutes 10 --seed 7    the same seed gives the same faults at the same times
 *   npm run chaos -- --every 1000             the mean time between two faults, in milliseconds
 *   npm run chaos -- --rate 25                25 REST writes and 25 directly written events a second
 */
import { parseArgs } from "node:util";
import { readCurrentCommit } from "#harness/figures";
import { onInterrupt } from "../../../cli/terminal/interrupt.ts";
import { run, StartError, say } from "../../../cli/terminal/say.ts";
import { Chaos } from "./lib/chaos.ts";
import { Lab } from "./lib/lab.ts";
import { saveReport } from "./lib/report.ts";
import { startFaultServers } from "./lib/servers.ts";

run(async () => {
  const options = readArguments();
  const serversPromise = startFaultServers();
  let lab: Lab | undefined;
  let chaos: Chaos | undefined;
  const cleanUp = async (): Promise<void> => {
    await lab?.close().catch(() => {});
    await serversPromise.then((servers) => servers.stop()).catch(() => {});
  };
  onInterrupt(async () => {
    say(
      `interrupted after ${chaos?.kills ?? 0} kills: ${JSON.stringify(chaos?.faults ?? {})}`,
    );
    await cleanUp();
  });
  const servers = await serversPromise;
  try {
    lab = await Lab.open(servers, {
      domain: "product",
      sharedDatabase: [],
      ownServers: undefined,
      timeoutFactor: 1,
    });
    chaos = new Chaos(lab, { ...options, onStep: say });
    const result = await chaos.run();
    console.log(JSON.stringify(result, null, 2));
    console.log(result.verdict);
    saveReport({ chaos: [result] }, { commit: readCurrentCommit(), isWhole: true });
    process.exitCode = result.passed ? 0 : 1;
  } finally {
    await cleanUp();
  }
  process.exit();
});

function readArguments() {
  const { values } = parseArgs({
    options: {
      minutes: { type: "string", default: "10" },
      seed: { type: "string", default: "1" },
      every: { type: "string", default: "1500" },
      rate: { type: "string", default: "20" },
    },
  });
  const parseNumber = (name: keyof typeof values, min: number, max: number): number => {
    const value = Number(values[name]);
    if (value >= min && value <= max) return value;
    throw new StartError(
      `--${name} must be a number from ${min} to ${max}`,
      `for example npm run chaos -- --minutes 10 --seed 1`,
    );
  };
  return {
    minutes: parseNumber("minutes", 0.1, 600),
    seed: parseNumber("seed", 0, 2 ** 32 - 1),
    everyMs: parseNumber("every", 100, 60_000),
    perSecond: parseNumber("rate", 1, 1_000),
  };
}

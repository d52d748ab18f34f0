/**
 * `npm run bench` runs the benchmarks of docs/contributors/performance.md, in three rounds by default. It takes these
 * arguments after `--`:
 * - `ticket reads` runs only the named benchmarks. Some benchmarks run only if they are named.
 * - `--against HEAD~1` compares the product and the library with another commit, or with an installed copy in a
 *   folder.
 * - `--quick` runs one short round, and `--rounds 9` runs nine rounds.
 * - `--minutes 3` sets how long a steady load of tickets lasts (default 0.1).
 * - `--no-debezium` leaves out the comparison with Debezium Server.
 * - `--save` runs five rounds, and writes docs/contributors/performance.md, its charts and test/proof/bench/results.json.
 * - `--page` measures nothing, and writes that page and its charts from results.json.
 * - `backlog --backlog 10000,1000000 --published 10000000` sets the numbers of unpublished and published rows for the
 *   benchmark `backlog`. The defaults are `10000,100000,1000000` and `1000000`.
 */

import { describeMachine, readCurrentCommit } from "#harness/figures";
import { startOwnServers } from "#harness/own-servers";
import { killDescendants } from "../../../cli/system/leftovers.ts";
import { onInterrupt } from "../../../cli/terminal/interrupt.ts";
import { run } from "../../../cli/terminal/say.ts";
import { backlog } from "./backlog.ts";
import { buildings } from "./buildings.ts";
import { gateways } from "./gateways.ts";
import { desk, growth, growthAtFullSize } from "./growth.ts";
import { imports } from "./imports.ts";
import { latencyBench } from "./latency.ts";
import type { Bench } from "./lib/bench.ts";
import { loadServerVersions, waitUntilQuiet, warnIfBusy } from "./lib/machine.ts";
import { parseArguments } from "./lib/options.ts";
import type { Report } from "./lib/report.ts";
import { Session, writePage } from "./lib/session.ts";
import { nodes } from "./nodes.ts";
import { orders, plain, reading } from "./orders.ts";
import { portal } from "./portal.ts";
import {
  burst,
  commands,
  idle,
  memory,
  overload,
  reads,
  ticket,
} from "./product/benches.ts";
import { resolveCode } from "./product/checkout.ts";
import { relayBench } from "./relay.ts";
import { shards } from "./shards.ts";
import { disk, statement } from "./sizes.ts";
import { start } from "./start.ts";
import { streams } from "./streams.ts";
import { tracing } from "./tracing.ts";

const LIBRARY_BENCHES: readonly Bench[] = [
  relayBench,
  latencyBench,
  orders,
  reading,
  imports,
  shards,
];
/**
 * The benchmarks of the whole product. They run last, because they share installations that keep running until the end.
 * `idle` is the first of them, because after a load the relay stays busy for a while with its records of the published
 * events.
 */
const PRODUCT_BENCHES: readonly Bench[] = [
  idle,
  reads,
  ticket,
  commands,
  burst,
  memory,
  overload,
];
/**
 * The benchmarks that run only if they are named. Their results are used on other pages of the manual than the
 * performance page.
 */
const OPTIONAL_BENCHES: readonly Bench[] = [
  plain,
  desk,
  portal,
  buildings,
  backlog,
  nodes,
  gateways,
  streams,
  tracing,
  growthAtFullSize,
  disk,
  statement,
];

run(async () => {
  const argv = process.argv.slice(2);
  const allBenches = [
    ...LIBRARY_BENCHES,
    growth,
    start,
    ...OPTIONAL_BENCHES,
    ...PRODUCT_BENCHES,
  ];
  const args = parseArguments(
    argv,
    allBenches.map(({ id }) => id),
  );
  if (args.page) return writePage();
  const selectedBenches = allBenches.filter((bench) =>
    args.ids.length > 0 ? args.ids.includes(bench.id) : !OPTIONAL_BENCHES.includes(bench),
  );
  // The report shows the commit id or the folder's name instead of the value of `--against`, because a local path means
  // nothing to its readers.
  const { against = "" } = args;
  const otherName = against && resolveCode(against).name;
  if (args.save) await waitUntilQuiet();
  const remark = warnIfBusy();
  // Ctrl-C does not reach the servers, and the clean-up may time out or be cut short by a second Ctrl-C.
  process.on("exit", killDescendants);
  const starting = startOwnServers();
  const session = new Session(selectedBenches, args, allBenches);
  onInterrupt(async () => {
    await session.interrupt();
    await (await starting)();
  });
  const stop = await starting;
  let isComplete = false;
  try {
    const report: Report = {
      at: new Date().toISOString(),
      commit: readCurrentCommit(),
      machine: { ...describeMachine(), ...(await loadServerVersions()) },
      asked: [
        "npm run bench --",
        ...argv.map((argument) => replaceAgainstValue(argument, against, otherName)),
      ].join(" "),
      rounds: args.rounds,
      remarks: remark ? [remark] : [],
      results: [],
    };
    await session.measure(report);
    isComplete =
      report.results.length > 0 && report.remarks.every((text) => text === remark);
  } finally {
    await session.unlessInterrupted(stop);
  }
  process.exit(isComplete ? 0 : 1);
});

const replaceAgainstValue = (
  argument: string,
  against: string,
  otherName: string,
): string =>
  [against, `--against=${against}`].includes(argument)
    ? argument.slice(0, argument.length - against.length) + otherName
    : argument;

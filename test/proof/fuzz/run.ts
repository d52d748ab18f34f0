/**
 * `npm run fuzz` runs four fuzzers. `decoder` feeds random bytes to the message decoder, `rest` sends random requests
 * to the REST API, and `consumer` sends random messages to the real consumers. `limits` sends requests that are at or
 * past the limits of every route. The command prints how to reproduce each problem, and a summary for each fuzzer.
 *
 *   npm run fuzz -- --cases 2000 --seed 7   sets the number of cases and the seed
 *   npm run fuzz -- rest                    runs only the named fuzzers
 *   npm run fuzz -- rest --only tickets     tests only the operations whose id contains "tickets"
 */

import { startOwnServers } from "#harness/own-servers";
import { createRegistry } from "#shared/domain/registry";
import { onInterrupt } from "../../../cli/terminal/interrupt.ts";
import { formatElapsed, run, say } from "../../../cli/terminal/say.ts";
import { contracts } from "../../../services/contracts.ts";
import { type FuzzArguments, type FuzzerName, readArguments } from "./arguments.ts";
import { fuzzConsumer } from "./consumer.ts";
import { fuzzDecoder } from "./decoder.ts";
import {
  printConsumerReport,
  printCost,
  printDecoderReport,
  printFinding,
  printLimitsReport,
  printRestReport,
} from "./print-reports.ts";
import type { Finding } from "./rest.ts";

const startedAt = performance.now();
const registry = createRegistry(contracts);
let progress = "nothing yet";
const reportProgress = (line: string): void => {
  progress = line;
  say(`${line}, ${formatElapsed(startedAt)}`);
};

run(async () => {
  const args = readArguments();
  const { parts, getCaseCount, seed } = args;
  say(
    `${parts.map((part) => (part === "limits" ? part : `${part}: ${getCaseCount(part)} cases`)).join(", ")}; seed ${seed}`,
  );
  let findingCount = parts.includes("decoder")
    ? printDecoderReport(await fuzzDecoder(registry, getCaseCount("decoder"), seed))
    : 0;
  const productParts = parts.filter((part) => part !== "decoder");
  if (productParts.length > 0) findingCount += await fuzzProduct(productParts, args);
  say(`${findingCount} findings, ${formatElapsed(startedAt)}`);
  process.exit(findingCount > 0 ? 1 : 0);
});

/**
 * Starts the product. It is imported only here, because it takes seconds to load and the decoder's fuzzer doesn't need
 * it.
 */
async function loadAndStartProduct() {
  process.env.TEST_LOG_LEVEL ??= "fatal";
  const { openProduct } = await import("./product.ts");
  return openProduct();
}

async function fuzzProduct(
  parts: readonly FuzzerName[],
  { getCaseCount, seed, only }: FuzzArguments,
): Promise<number> {
  const serversPromise = startOwnServers();
  const productPromise = serversPromise.then(loadAndStartProduct);
  /** Stops the product and servers, even during startup, and deletes their data. */
  const cleanUp = async (): Promise<void> => {
    await productPromise.then(({ world }) => world.dispose()).catch(() => {});
    await serversPromise.then((stop) => stop()).catch(() => {});
  };
  let interrupted = false;
  onInterrupt(async () => {
    interrupted = true;
    say(`interrupted; so far: ${progress}`);
    await cleanUp();
  });
  let findingCount = 0;
  try {
    const { world, url, resetLoginLimits, untilIdle } = await productPromise;
    if (parts.includes("rest")) {
      const { fuzzRest } = await import("./rest.ts");
      const onRound = (done: number, total: number) =>
        reportProgress(`rest: round ${done} of ${total}`);
      const onFinding = (finding: Finding) => interrupted || printFinding(finding);
      const options = {
        url,
        resetLoginLimits,
        cases: getCaseCount("rest"),
        seed,
        only,
        onRound,
        onFinding,
      };
      findingCount += printRestReport(await fuzzRest(options));
    }
    if (parts.includes("consumer")) {
      const onSent = (sentCount: number) => reportProgress(`consumer: ${sentCount} sent`);
      findingCount += printConsumerReport(
        await fuzzConsumer({
          world,
          registry,
          cases: getCaseCount("consumer"),
          seed,
          onSent,
        }),
      );
    }
    if (parts.includes("limits")) {
      const { fuzzLimits } = await import("./limits.ts");
      findingCount += printLimitsReport(
        await fuzzLimits({
          url,
          resetLoginLimits,
          untilIdle,
          seed,
          only,
          onCost: printCost,
        }),
      );
    }
  } finally {
    // Results after an interruption are meaningless, so this waits until the interrupt handler has exited the process.
    if (interrupted) await new Promise(() => {});
    await cleanUp();
  }
  return findingCount;
}

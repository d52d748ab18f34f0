/**
 * `npm run fuzz`: random bytes against the envelope decoder, random requests against the REST surface, random messages
 * against the real consumers, and requests at and past the limits of every route. Prints what to repeat for each finding,
 * and a line a part at its end.
 *
 *   npm run fuzz -- --cases 2000 --seed 7   another size, another seed
 *   npm run fuzz -- rest                    only some of: decoder, rest, consumer, limits
 *   npm run fuzz -- rest --only tickets     only operations whose id holds this word
 */
import { createRegistry } from "#shared/domain/registry";
import { onInterrupt } from "../../cli/terminal/interrupt.ts";
import { run, say, seconds } from "../../cli/terminal/say.ts";
import { contracts } from "../../services/contracts.ts";
import { startOwnServers } from "../world/own-servers.ts";
import { type Part, readArguments, type Wanted } from "./arguments.ts";
import { fuzzConsumer } from "./consumer.ts";
import { fuzzDecoder } from "./decoder.ts";
import type { Finding } from "./rest.ts";
import {
  tellConsumer,
  tellCost,
  tellDecoder,
  tellFinding,
  tellLimits,
  tellRest,
} from "./tell.ts";

const since = performance.now();
const registry = createRegistry(contracts);
let progress = "nothing yet";
const tell = (line: string): void => {
  progress = line;
  say(`${line}, ${seconds(since)}`);
};

run(async () => {
  const wanted = readArguments();
  const { parts, casesOf, seed } = wanted;
  say(
    `${parts.map((part) => (part === "limits" ? part : `${part}: ${casesOf(part)} cases`)).join(", ")}; seed ${seed}`,
  );
  let findings = parts.includes("decoder")
    ? tellDecoder(fuzzDecoder(registry, casesOf("decoder"), seed))
    : 0;
  const onProduct = parts.filter((part) => part !== "decoder");
  if (onProduct.length > 0) findings += await fuzzProduct(onProduct, wanted);
  say(`${findings} findings, ${seconds(since)}`);
  process.exit(findings > 0 ? 1 : 0);
});

/** Imports the product lazily: it takes seconds to load, and the decoder fuzzer doesn't need it. */
async function open() {
  process.env.TEST_LOG_LEVEL ??= "fatal";
  const { openProduct } = await import("./product.ts");
  return openProduct();
}

async function fuzzProduct(
  parts: readonly Part[],
  { casesOf, seed, only }: Wanted,
): Promise<number> {
  const starting = startOwnServers();
  const opening = starting.then(open);
  /** Stops the product and servers, even during startup, and deletes their data. */
  const clear = async (): Promise<void> => {
    await opening.then(({ world }) => world.dispose()).catch(() => {});
    await starting.then((stop) => stop()).catch(() => {});
  };
  let interrupted = false;
  onInterrupt(async () => {
    interrupted = true;
    say(`interrupted; so far: ${progress}`);
    await clear();
  });
  let findings = 0;
  try {
    const { world, url, forgetTries, untilIdle } = await opening;
    if (parts.includes("rest")) {
      const { fuzzRest } = await import("./rest.ts");
      const onRound = (done: number, total: number) =>
        tell(`rest: round ${done} of ${total}`);
      const onFinding = (finding: Finding) => interrupted || tellFinding(finding);
      const options = {
        url,
        forgetTries,
        cases: casesOf("rest"),
        seed,
        only,
        onRound,
        onFinding,
      };
      findings += tellRest(await fuzzRest(options));
    }
    if (parts.includes("consumer")) {
      const onSent = (sent: number) => tell(`consumer: ${sent} sent`);
      findings += tellConsumer(
        await fuzzConsumer({ world, registry, cases: casesOf("consumer"), seed, onSent }),
      );
    }
    if (parts.includes("limits")) {
      const { fuzzLimits } = await import("./limits.ts");
      findings += tellLimits(
        await fuzzLimits({ url, forgetTries, untilIdle, seed, only, onCost: tellCost }),
      );
    }
  } finally {
    // Results after an interruption are meaningless. The interrupt handler exits after cleaning up.
    if (interrupted) await new Promise(() => {});
    await clear();
  }
  return findings;
}

/** The saved resume token is corrupt, and the live change stream fails with non-resumable errors. */
import { CHANGE_STREAM, withFailCommand } from "../../world/fail-point.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import type { Lab } from "../lib/lab.ts";
import { allPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

/** ChangeStreamHistoryLost (the token has left the oplog) and ChangeStreamFatalError (sent after an invalidate). */
const ERRORS = [286, 280] as const;

export default scenario({
  row: 11,
  name: "token-lost",
  fault:
    "The relay's resume token is lost. Its change stream also ends with MongoDB's errors 286 (history lost) and 280 (fatal error).",
  short: "alone",
  nearest:
    "MongoDB never invalidates a change stream over all databases, so the test can't cause that. It uses MongoDB's test command `failCommand` to produce the errors 280 and 286.",
  async run(lab) {
    // Stream failures are counted from log lines, none of which is suppressed at debug level.
    const relay = await lab.start("relay", {
      services: ["relay"],
      env: { LOG_LEVEL: "debug" },
    });
    await lab.start("consumers", { services: ["alpha", "beta"] });
    const times: number[] = [];
    for (const code of ERRORS) times.push(await streamEnds(lab, code));
    times.push(await tokenIsDamaged(lab, relay));
    const healedMs = Math.max(...times);
    const ends = relay.log.split("change stream ended").length - 1;
    lab.promise("swept", healedMs / 1_000, "s", { atMost: 5 });
    // One for each fault, and one more where the driver tries by itself first.
    lab.promise("times that a stream ended", ends, "", { atMost: 2 * times.length });
    return {
      happened: `${times.length} streams lost their place; the sweep found what was written meanwhile`,
      healedMs,
    };
  },
});

/** @returns milliseconds until everything was published */
async function streamEnds(lab: Lab, errorCode: number): Promise<number> {
  const appName = `${lab.prefix}-relay`;
  const data = { ...CHANGE_STREAM, errorCode, appName };
  const since = performance.now();
  await withFailCommand(lab.client, { times: 2 }, data, async () => {
    for (let n = 0; n < 50; n++) await lab.events.write();
  });
  await allPublished(lab, 20_000);
  return performance.now() - since;
}

async function tokenIsDamaged(lab: Lab, relay: FaultNode): Promise<number> {
  await relay.kill();
  await lab.events.writeMany(100);
  await lab
    .database("relay")
    .collection<{ _id: string }>("leases")
    .updateOne({ _id: "relay" }, { $set: { token: { _data: "8265AAAA" } } });
  await relay.start("");
  const since = performance.now();
  await allPublished(lab, 20_000);
  return performance.now() - since;
}

/** Processes whose clocks are an hour fast and an hour slow, and one that jumps back: leases go by the server's clock. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { IMAGE_ENV } from "../../world/deployed.ts";
import { ROOT } from "../../world/root.ts";
import { signal } from "../../world/signals.ts";
import { waitFor } from "../../world/waits.ts";
import type { FaultNode } from "../lib/fault-node.ts";
import { ALL, type Lab } from "../lib/lab.ts";
import { allPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const HOUR_MS = 3_600_000;
const LEASE_MS = 1_000;
const PRELOAD = pathToFileURL(join(ROOT, "proof/faults/probe/shifted-clock.mjs")).href;

export default scenario({
  row: 18,
  name: "clock-skew",
  fault:
    "Clocks are an hour fast and an hour slow. The active relay's clock also jumps back by an hour.",
  async run(lab) {
    const wire = await lab.tapWire();
    const start = (name: string, shiftMs: number): Promise<FaultNode> =>
      lab.start(name, {
        services: ALL,
        env: {
          NODE_OPTIONS: `${IMAGE_ENV.NODE_OPTIONS} --import ${PRELOAD}`,
          CLOCK_SHIFT_MS: String(shiftMs),
        },
      });
    const fast = await start("fast", HOUR_MS);
    const slow = await start("slow", -HOUR_MS);
    const written = [...(await alternate(lab, [fast, slow]))];
    const before = await holder(lab);
    signal((before.name === "fast" ? fast : slow).pid, "SIGUSR2");
    written.push(...(await alternate(lab, [fast, slow])));
    const after = await holder(lab);
    await lab.checkToken();
    const [victim, heir] = after.name === "fast" ? [fast, slow] : [slow, fast];
    const { at } = await victim.kill();
    await waitFor(async () => (await holder(lab)).name === heir.name, {
      deadlineMs: 20_000,
      message: "the takeover",
    });
    const healedMs = performance.now() - at;
    written.push(...(await alternate(lab, [heir])));
    await allPublished(lab, 20_000);
    lab.promise("changes of the lease by the jump", after.epoch - before.epoch, "", {
      atMost: 0,
    });
    lab.promise("takeover", healedMs / 1_000, "s", { atMost: (2 * LEASE_MS) / 1_000 });
    lab.promise(
      "events out of order",
      disorder(written, [...(await wire.counts()).keys()]),
      "",
      { atMost: 0 },
    );
    return {
      happened: `${written.length} writes through both, published in their order`,
      healedMs,
    };
  },
});

/** Writes sequentially, alternating between processes. @returns eventIds in commit order */
async function alternate(lab: Lab, nodes: readonly FaultNode[]): Promise<string[]> {
  const ids: string[] = [];
  for (let n = 0; n < 40; n++) {
    const { status, body } = await lab.rest.write(
      (nodes[n % nodes.length] as FaultNode).url,
    );
    if (status !== 201) throw new Error(`A write was answered ${status}.`);
    ids.push((body as { id: string }).id);
  }
  return ids;
}

async function holder(lab: Lab): Promise<{ name: string; epoch: number }> {
  const lease = await lab
    .database("relay")
    .collection<{ _id: string; holder: string; epoch: number }>("leases")
    .findOne({ $expr: { $gt: ["$expiresAt", "$$NOW"] } });
  const name =
    ["fast", "slow"].find((one) => lease?.holder.startsWith(`${lab.prefix}-${one}/`)) ??
    "nobody";
  return { name, epoch: lease?.epoch ?? 0 };
}

/** Counts the events whose first copy arrived before their predecessor's. Pure. */
function disorder(written: readonly string[], arrived: readonly string[]): number {
  const place = new Map(arrived.map((id, index) => [id, index]));
  return written.filter(
    (id, n) =>
      n > 0 && (place.get(id) ?? -1) < (place.get(written[n - 1] as string) ?? 0),
  ).length;
}

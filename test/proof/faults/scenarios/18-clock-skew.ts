/**
 * One node's clock is an hour fast and another's an hour slow, and the active relay's clock also jumps back. The
 * relay's lease must not be affected, because it uses MongoDB's clock.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { IMAGE_ENV } from "#harness/deployed";
import { ROOT } from "#harness/root";
import { sendSignal } from "#harness/signals";
import { waitFor } from "#harness/waits";
import type { FaultNode } from "../lib/fault-node.ts";
import { type Lab, TEST_NODE_SERVICES } from "../lib/lab.ts";
import { waitUntilPublished } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const HOUR_MS = 3_600_000;
const LEASE_MS = 1_000;
const PRELOAD = pathToFileURL(
  join(ROOT, "test/proof/faults/probe/shifted-clock.mjs"),
).href;

export default scenario({
  row: 18,
  name: "clock-skew",
  fault:
    "Clocks are an hour fast and an hour slow. The active relay's clock also jumps back by an hour.",
  async run(lab) {
    const tap = await lab.tapWire();
    const start = (name: string, shiftMs: number): Promise<FaultNode> =>
      lab.start(name, {
        services: TEST_NODE_SERVICES,
        env: {
          NODE_OPTIONS: `${IMAGE_ENV.NODE_OPTIONS} --import ${PRELOAD}`,
          CLOCK_SHIFT_MS: String(shiftMs),
        },
      });
    const fastNode = await start("fast", HOUR_MS);
    const slowNode = await start("slow", -HOUR_MS);
    const writtenIds = [...(await writeAlternately(lab, [fastNode, slowNode]))];
    const leaseBefore = await readLeaseHolder(lab);
    sendSignal((leaseBefore.name === "fast" ? fastNode : slowNode).pid, "SIGUSR2");
    writtenIds.push(...(await writeAlternately(lab, [fastNode, slowNode])));
    const leaseAfter = await readLeaseHolder(lab);
    await lab.checkResumeToken();
    const [victim, successor] =
      leaseAfter.name === "fast" ? [fastNode, slowNode] : [slowNode, fastNode];
    const { at: killedAt } = await victim.kill();
    await waitFor(async () => (await readLeaseHolder(lab)).name === successor.name, {
      deadlineMs: 20_000,
      message: "the takeover",
    });
    const healedMs = performance.now() - killedAt;
    writtenIds.push(...(await writeAlternately(lab, [successor])));
    await waitUntilPublished(lab, 20_000);
    lab.expectWithin(
      "changes of the lease by the jump",
      leaseAfter.epoch - leaseBefore.epoch,
      "",
      {
        atMost: 0,
      },
    );
    lab.expectWithin("takeover", healedMs / 1_000, "s", {
      atMost: (2 * LEASE_MS) / 1_000,
    });
    lab.expectWithin(
      "events out of order",
      countOutOfOrder(writtenIds, [...(await tap.readCounts()).keys()]),
      "",
      { atMost: 0 },
    );
    return {
      happened: `${writtenIds.length} writes through both, published in their order`,
      healedMs,
    };
  },
});

/** Sends 40 writes one after another, alternating between the nodes. Returns the event ids in commit order. */
async function writeAlternately(
  lab: Lab,
  nodes: readonly FaultNode[],
): Promise<string[]> {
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

async function readLeaseHolder(lab: Lab): Promise<{ name: string; epoch: number }> {
  const lease = await lab
    .database("relay")
    .collection<{ _id: string; holder: string; epoch: number }>("leases")
    .findOne({ $expr: { $gt: ["$expiresAt", "$$NOW"] } });
  const name =
    ["fast", "slow"].find((nodeName) =>
      lease?.holder.startsWith(`${lab.prefix}-${nodeName}/`),
    ) ?? "nobody";
  return { name, epoch: lease?.epoch ?? 0 };
}

/** Counts the events that arrived before the event that was written just before them. */
function countOutOfOrder(
  writtenIds: readonly string[],
  arrivedIds: readonly string[],
): number {
  const arrivalIndex = new Map(arrivedIds.map((id, index) => [id, index]));
  return writtenIds.filter(
    (id, n) =>
      n > 0 &&
      (arrivalIndex.get(id) ?? -1) < (arrivalIndex.get(writtenIds[n - 1] as string) ?? 0),
  ).length;
}

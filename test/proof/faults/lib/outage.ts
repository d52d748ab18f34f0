/**
 * Runs a one-minute server outage under load, and checks the API's responses, the growth of memory and the recovery
 * time.
 */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "#harness/waits";
import { type Lab, TEST_NODE_SERVICES } from "./lab.ts";
import {
  assertNoDeadLetters,
  assertRetryAfterOn503,
  assertStatuses,
  formatStatusCounts,
  sampleMemory,
  waitForStableMemory,
  waitUntilPublished,
} from "./measure.ts";
import type { Outcome } from "./scenario.ts";

const OUTAGE_MS = 60_000;
const WRITES_PER_SECOND = 50;

export interface Outage {
  begin: () => Promise<void>;
  end: () => Promise<void>;
  /** The HTTP statuses that writes may get during the outage. */
  allowed: readonly number[];
}

export async function runOutage(
  lab: Lab,
  { begin, end, allowed }: Outage,
): Promise<Outcome> {
  const node = await lab.start("all", {
    services: TEST_NODE_SERVICES,
  });
  const load = lab.startLoad(WRITES_PER_SECOND, () => lab.rest.write(node.url));
  const baselineMb = await waitForStableMemory(node);
  await begin();
  const firstResponseIndex = lab.rest.responses.length;
  await delay(OUTAGE_MS / 2);
  const halfwayMb = await sampleMemory(node);
  await delay(OUTAGE_MS / 2);
  const finalMb = await sampleMemory(node);
  const outageResponses = lab.rest.responses.slice(firstResponseIndex);
  await end();
  const endedAt = performance.now();
  await waitFor(async () => (await lab.rest.write(node.url)).status === 201, {
    deadlineMs: 60_000,
    message: "a write",
    everyMs: 100,
  });
  await load.stop();
  await waitUntilPublished(lab, 60_000);
  const healedMs = performance.now() - endedAt;
  assertStatuses(outageResponses, allowed);
  assertRetryAfterOn503(lab.rest.responses);
  await assertNoDeadLetters(lab);
  lab.expectWithin("healed", healedMs / 1_000, "s", { atMost: 30 });
  lab.expectWithin(
    "growth of what the process holds in its 60 s",
    finalMb - baselineMb,
    "MB",
    {
      atMost: 15,
    },
  );
  // The limit is not 0, because samples vary by a few MB even right after a garbage collection.
  lab.expectWithin("growth in the second half of it", finalMb - halfwayMb, "MB", {
    atMost: 10,
  });
  lab.expectWithin("exits of the process", node.exits.length, "", { atMost: 0 });
  return { happened: `during it ${formatStatusCounts(outageResponses)}`, healedMs };
}

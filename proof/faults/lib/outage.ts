/** A one-minute server outage under load. Checks API responses, memory growth and recovery. */
import { setTimeout as delay } from "node:timers/promises";
import { waitFor } from "../../world/waits.ts";
import { ALL, type Lab } from "./lab.ts";
import {
  allPublished,
  heldMemory,
  noDeadLetters,
  onlyStatuses,
  retryAfterOn503,
  settledMemory,
  statusText,
} from "./measure.ts";
import type { Outcome } from "./scenario.ts";

const OUTAGE_MS = 60_000;
const PER_SECOND = 50;

export interface Outage {
  begin: () => Promise<void>;
  end: () => Promise<void>;
  /** Statuses that writes may have meanwhile. */
  allowed: readonly number[];
}

export async function outage(
  lab: Lab,
  { begin, end, allowed }: Outage,
): Promise<Outcome> {
  const node = await lab.start("all", {
    services: ALL,
  });
  const load = lab.load(PER_SECOND, () => lab.rest.write(node.url));
  const before = await settledMemory(node);
  await begin();
  const begun = lab.rest.answers.length;
  await delay(OUTAGE_MS / 2);
  const half = await heldMemory(node);
  await delay(OUTAGE_MS / 2);
  const late = await heldMemory(node);
  const during = lab.rest.answers.slice(begun);
  await end();
  const since = performance.now();
  await waitFor(async () => (await lab.rest.write(node.url)).status === 201, {
    deadlineMs: 60_000,
    message: "a write",
    everyMs: 100,
  });
  await load.stop();
  await allPublished(lab, 60_000);
  const healedMs = performance.now() - since;
  onlyStatuses(during, allowed);
  retryAfterOn503(lab.rest.answers);
  await noDeadLetters(lab);
  lab.promise("healed", healedMs / 1_000, "s", { atMost: 30 });
  lab.promise("growth of what the process holds in its 60 s", late - before, "MB", {
    atMost: 15,
  });
  // Samples vary by a few MB, even right after garbage collection.
  lab.promise("growth in the second half of it", late - half, "MB", { atMost: 10 });
  lab.promise("exits of the process", node.exits.length, "", { atMost: 0 });
  return { happened: `during it ${statusText(during)}`, healedMs };
}

/**
 * Of three relays, the active one (which holds the lease) is frozen and later continues. Another relay must take over,
 * and the old holder must not write anything afterwards.
 */

import { waitFor } from "#harness/waits";
import { RECEIPTS } from "../../../../mixins/outbox/receipts.ts";
import type { Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const LEASE_MS = 2_000;
const FROZEN_MS = 30_000;

export default scenario({
  row: 20,
  name: "relay-stopped",
  fault: "Of three relays, the active one is frozen for 30 s and then continues.",
  async run(lab) {
    const env = { RELAY_LEASE_MS: String(LEASE_MS), RELAY_WINDOW: "50" };
    const names = ["one", "two", "three"];
    const relays = await Promise.all(
      names.map((name) => lab.start(name, { services: ["relay"], env })),
    );
    await lab.start("work", { services: ["alpha", "beta"] });
    const load = lab.startLoad(25, () => lab.events.write());
    const firstLease = await waitFor(() => readLease(lab), {
      deadlineMs: 10_000,
      message: "a holder",
    });
    const holder = relays.find(({ name }) =>
      firstLease.holder.startsWith(`${lab.prefix}-${name}/`),
    );
    holder?.hang();
    const frozenAt = performance.now();
    const secondLease = await waitFor(
      async () => {
        const lease = await readLease(lab);
        return lease && lease.epoch > firstLease.epoch ? lease : undefined;
      },
      { deadlineMs: 30_000, message: "another holder" },
    );
    const healedMs = performance.now() - frozenAt;
    lab.expectWithin("taken over", healedMs / 1_000, "s", {
      atMost: (2 * LEASE_MS) / 1_000,
    });
    await waitFor(() => performance.now() - frozenAt > FROZEN_MS, {
      deadlineMs: FROZEN_MS * 2,
      message: "the end of the stop",
    });
    await lab.checkResumeToken();
    const wokenAt = await readServerTime(lab);
    holder?.wake();
    await waitFor(() => /term ended/i.test(holder?.log ?? ""), {
      deadlineMs: 20_000,
      message: "the woken one to see that it lost",
    });
    await load.stop();
    await lab.requireQuiet(30_000);
    await lab.checkResumeToken();
    const staleReceiptCount = await countReceipts(lab, firstLease.epoch, wokenAt);
    if (staleReceiptCount > 0)
      throw new Error(
        `The old holder wrote ${staleReceiptCount} receipts after it was woken.`,
      );
    const finalLease = await readLease(lab);
    if (finalLease?.holder !== secondLease.holder)
      throw new Error(`The lease went on to ${finalLease?.holder}.`);
    return {
      happened: `epoch ${firstLease.epoch} to ${secondLease.epoch}; the woken holder wrote nothing and stood by`,
      healedMs,
    };
  },
});

const readLease = (lab: Lab) =>
  lab
    .database("relay")
    .collection<{ _id: string; holder: string; epoch: number }>("leases")
    .findOne({ holder: { $ne: "" } });

async function readServerTime(lab: Lab): Promise<Date> {
  return (await lab.client.db("admin").command({ hello: 1 })).localTime as Date;
}

const countReceipts = (lab: Lab, epoch: number, after: Date): Promise<number> =>
  lab
    .database("probe")
    .collection(RECEIPTS)
    .countDocuments({ epoch, at: { $gt: after } });

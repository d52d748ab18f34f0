/**
 * Of three relays, the lease holder is suspended and later resumed. Another takes over, and the old one must write
 * nothing.
 */
import { RECEIPTS } from "../../../mixins/outbox/receipts.ts";
import { waitFor } from "../../world/waits.ts";
import type { Lab } from "../lib/lab.ts";
import { scenario } from "../lib/scenario.ts";

const LEASE_MS = 2_000;
const STOPPED_MS = 30_000;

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
    const load = lab.load(25, () => lab.events.write());
    const first = await waitFor(() => leaseOf(lab), {
      deadlineMs: 10_000,
      message: "a holder",
    });
    const holder = relays.find(({ name }) =>
      first.holder.startsWith(`${lab.prefix}-${name}/`),
    );
    holder?.hang();
    const since = performance.now();
    const second = await waitFor(
      async () => {
        const lease = await leaseOf(lab);
        return lease && lease.epoch > first.epoch ? lease : undefined;
      },
      { deadlineMs: 30_000, message: "another holder" },
    );
    const healedMs = performance.now() - since;
    lab.promise("taken over", healedMs / 1_000, "s", { atMost: (2 * LEASE_MS) / 1_000 });
    await waitFor(() => performance.now() - since > STOPPED_MS, {
      deadlineMs: STOPPED_MS * 2,
      message: "the end of the stop",
    });
    await lab.checkToken();
    const wokenAt = await serverTime(lab);
    holder?.wake();
    await waitFor(() => /term ended/i.test(holder?.log ?? ""), {
      deadlineMs: 20_000,
      message: "the woken one to see that it lost",
    });
    await load.stop();
    await lab.mustBeQuiet(30_000);
    await lab.checkToken();
    const stale = await receiptsOf(lab, first.epoch, wokenAt);
    if (stale > 0)
      throw new Error(`The old holder wrote ${stale} receipts after it was woken.`);
    const now = await leaseOf(lab);
    if (now?.holder !== second.holder)
      throw new Error(`The lease went on to ${now?.holder}.`);
    return {
      happened: `epoch ${first.epoch} to ${second.epoch}; the woken holder wrote nothing and stood by`,
      healedMs,
    };
  },
});

const leaseOf = (lab: Lab) =>
  lab
    .database("relay")
    .collection<{ _id: string; holder: string; epoch: number }>("leases")
    .findOne({ holder: { $ne: "" } });

async function serverTime(lab: Lab): Promise<Date> {
  return (await lab.client.db("admin").command({ hello: 1 })).localTime as Date;
}

const receiptsOf = (lab: Lab, epoch: number, after: Date): Promise<number> =>
  lab
    .database("probe")
    .collection(RECEIPTS)
    .countDocuments({ epoch, at: { $gt: after } });

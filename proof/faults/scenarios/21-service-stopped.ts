/** One service is down and its queue grows. The others are unaffected, and it drains the backlog when it returns. */
import { percentile } from "../../world/figures.ts";
import { waitFor } from "../../world/waits.ts";
import { BULK_DOMAIN, drained, fill } from "../lib/bulk.ts";
import type { Lab } from "../lib/lab.ts";
import { effectTimes } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const BACKLOG = 200_000;
/** The number of events used to measure the other services' throughput. */
const SAMPLE = 3_000;
/** A sample takes seconds, so a single one varies as much as the limit allows. */
const SAMPLES = 7;

export default scenario({
  row: 21,
  name: "service-stopped",
  fault: "One service is stopped until its queue holds 200,000 messages.",
  domain: BULK_DOMAIN,
  alone: "the event log would keep its 200,000 events as well",
  deadlineMs: 600_000,
  async run(lab) {
    await lab.start("others", { services: ["relay", "probe", "alpha", "beta"] });
    // The first measurement is a warm-up.
    await rateOfOthers(lab);
    const before = await sampleRates(lab);
    await fill(lab, BACKLOG);
    const during = await sampleRates(lab);
    const since = performance.now();
    const gamma = await lab.start("gamma", { services: ["gamma"] });
    await waitFor(async () => (await drained(lab)) >= BACKLOG, {
      deadlineMs: 300_000,
      message: "an empty queue",
      everyMs: 500,
    });
    const healedMs = performance.now() - since;
    const ratio = percentile(during, 0.5) / percentile(before, 0.5);
    lab.promise("median rate of the others, to that before", ratio, "", { atLeast: 0.8 });
    lab.promise("exits of the process", gamma.exits.length, "", { atMost: 0 });
    const rate = Math.round(BACKLOG / (healedMs / 1_000));
    return {
      happened: `it drained ${BACKLOG} messages by itself, ${rate}/s from its start on; the others handled ${before.join(", ")} events/s before, and ${during.join(", ")} beside the backlog`,
      healedMs,
    };
  },
});

async function sampleRates(lab: Lab): Promise<number[]> {
  const rates: number[] = [];
  while (rates.length < SAMPLES) rates.push(Math.round(await rateOfOthers(lab)));
  return rates;
}

/** Events per second, from the first write to the last effect. */
async function rateOfOthers(lab: Lab): Promise<number> {
  const had = (await effectTimes(lab, "beta")).length;
  const since = performance.now();
  for (let written = 0; written < SAMPLE; written += 500) await lab.events.writeMany(500);
  // Beta handles each event, and alpha's echo of it.
  const all = async () =>
    (await lab.database("beta").collection("effects").estimatedDocumentCount()) >=
    had + 2 * SAMPLE;
  await waitFor(all, { deadlineMs: 120_000, message: "all effects of the others" });
  return SAMPLE / ((performance.now() - since) / 1_000);
}

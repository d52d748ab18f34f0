/**
 * One service is down while its queue grows. The other services must not slow down, and the service must work off its
 * backlog when it returns.
 */
import { percentile } from "#harness/figures";
import { waitFor } from "#harness/waits";
import { BULK_DOMAIN, countHandledByGamma, createBacklog } from "../lib/bulk.ts";
import type { Lab } from "../lib/lab.ts";
import { readEffectTimes } from "../lib/measure.ts";
import { scenario } from "../lib/scenario.ts";

const BACKLOG_SIZE = 200_000;
/** The number of events in one measurement of the other services' throughput. */
const EVENTS_PER_SAMPLE = 3_000;
/**
 * The median of this many measurements is used, because a single one lasts only seconds and varies by as much as the
 * allowed slowdown.
 */
const SAMPLE_COUNT = 7;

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
    await measureThroughput(lab);
    const ratesBefore = await sampleRates(lab);
    await createBacklog(lab, BACKLOG_SIZE);
    const ratesDuring = await sampleRates(lab);
    const startedAt = performance.now();
    const gamma = await lab.start("gamma", { services: ["gamma"] });
    await waitFor(async () => (await countHandledByGamma(lab)) >= BACKLOG_SIZE, {
      deadlineMs: 300_000,
      message: "an empty queue",
      everyMs: 500,
    });
    const healedMs = performance.now() - startedAt;
    const ratio = percentile(ratesDuring, 0.5) / percentile(ratesBefore, 0.5);
    lab.expectWithin("median rate of the others, to that before", ratio, "", {
      atLeast: 0.8,
    });
    lab.expectWithin("exits of the process", gamma.exits.length, "", { atMost: 0 });
    const rate = Math.round(BACKLOG_SIZE / (healedMs / 1_000));
    return {
      happened: `it drained ${BACKLOG_SIZE} messages by itself, ${rate}/s from its start on; the others handled ${ratesBefore.join(", ")} events/s before, and ${ratesDuring.join(", ")} beside the backlog`,
      healedMs,
    };
  },
});

async function sampleRates(lab: Lab): Promise<number[]> {
  const rates: number[] = [];
  while (rates.length < SAMPLE_COUNT)
    rates.push(Math.round(await measureThroughput(lab)));
  return rates;
}

/**
 * Writes a batch of events, and returns how many per second were processed, from the first write until the last was
 * handled.
 */
async function measureThroughput(lab: Lab): Promise<number> {
  const initialCount = (await readEffectTimes(lab, "beta")).length;
  const startedAt = performance.now();
  for (let writtenCount = 0; writtenCount < EVENTS_PER_SAMPLE; writtenCount += 500)
    await lab.events.writeMany(500);
  // The consumer `beta` handles two events per write: the written event, and the echo event that `alpha` publishes for
  // it.
  const areAllHandled = async () =>
    (await lab.database("beta").collection("effects").estimatedDocumentCount()) >=
    initialCount + 2 * EVENTS_PER_SAMPLE;
  await waitFor(areAllHandled, {
    deadlineMs: 120_000,
    message: "all effects of the others",
  });
  return EVENTS_PER_SAMPLE / ((performance.now() - startedAt) / 1_000);
}

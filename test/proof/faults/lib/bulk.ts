/** Creates backlogs of hundreds of thousands of events for the test consumer `gamma`. */
import { BULK_EVENT } from "../probe/contracts.ts";
import type { Lab } from "./lab.ts";
import { waitUntilPublished } from "./measure.ts";

/** The services whose contracts a backlog scenario loads. `bulk` publishes the backlog, and `gamma` consumes it. */
export const BULK_DOMAIN = "relay,probe,alpha,beta,bulk,gamma";

const EVENTS_PER_TRANSACTION = 1_000;
const CONCURRENT_WRITERS = 4;

/** Writes `count` events, and waits until they are in the queue of the test consumer `gamma`. */
export async function createBacklog(lab: Lab, count: number): Promise<void> {
  let remaining = count;
  const writer = async (): Promise<void> => {
    while (remaining > 0) {
      const batchSize = Math.min(EVENTS_PER_TRANSACTION, remaining);
      remaining -= batchSize;
      await lab.events.writeMany(batchSize, {}, BULK_EVENT);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT_WRITERS }, writer));
  await waitUntilPublished(lab, 600_000);
}

/** Returns the number of events that the test consumer `gamma` has handled. */
export const countHandledByGamma = (lab: Lab): Promise<number> =>
  lab.database("gamma").collection("inbox").estimatedDocumentCount();

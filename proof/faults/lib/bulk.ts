/** Creates backlogs of hundreds of thousands of events for the consumer gamma. */
import { FILLED } from "../probe/contracts.ts";
import type { Lab } from "./lab.ts";
import { allPublished } from "./measure.ts";

/** Contracts of a world with bulk and gamma. */
export const BULK_DOMAIN = "relay,probe,alpha,beta,bulk,gamma";

const IN_ONE = 1_000;
const AT_ONCE = 4;

/** Writes `count` events and waits until they are in gamma's queue. */
export async function fill(lab: Lab, count: number): Promise<void> {
  let left = count;
  const writer = async (): Promise<void> => {
    while (left > 0) {
      const now = Math.min(IN_ONE, left);
      left -= now;
      await lab.events.writeMany(now, {}, FILLED);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, writer));
  await allPublished(lab, 600_000);
}

/** The number of events that gamma has handled. */
export const drained = (lab: Lab): Promise<number> =>
  lab.database("gamma").collection("inbox").estimatedDocumentCount();

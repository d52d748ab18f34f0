import type { ServiceBroker } from "moleculer";

/**
 * Makes the node's job workers look for due jobs now. Otherwise, they would notice a job that a test wrote directly to
 * the database only after some seconds.
 */
export const findJobs = async ({ backbone }: ServiceBroker): Promise<void> =>
  void (await Promise.all(
    [...backbone.activity.workers].map((worker) => worker.waiting()),
  ));

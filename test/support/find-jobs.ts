import type { ServiceBroker } from "moleculer";

/** A node notices a job that a test has written itself only after some seconds, unless it is told to look. */
export const findJobs = async ({ backbone }: ServiceBroker): Promise<void> =>
  void (await Promise.all([...backbone.activity.workers].map((one) => one.waiting())));

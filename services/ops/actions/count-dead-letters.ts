import { implement } from "#shared/domain/implement";
import { ask, gather } from "../owners.ts";

/** Returns the time of the count, which callers pass to a bulk operation so that it selects the same letters. */
export const countDeadLetters = implement(
  "ops.countDeadLetters",
  async ({ params, now, ...asking }) => {
    const { until = now.toISOString(), status = "open", ...rest } = params;
    const filter = { ...rest, status };
    const { answers, unavailable } = await gather(
      asking,
      filter.consumer,
      async (service) => ({
        service,
        count: (await ask(asking, service, "count", { filter, until })).count,
      }),
    );
    const services = answers.filter(({ count }) => count > 0);
    return {
      count: services.reduce((sum, { count }) => sum + count, 0),
      until,
      services,
      unavailable,
    };
  },
);

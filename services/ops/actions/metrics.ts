import { earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { minuteMetrics } from "#shared/metrics/minute-recorder";
import { viewMinute } from "../minutes.ts";

const DEFAULT_MINUTES = 60;

export const metrics = implement(
  "ops.metrics",
  async ({ params: { minutes = DEFAULT_MINUTES }, store, now }) => {
    const from = earlier(now, minutes * 60_000);
    const minuteDocs = await minuteMetrics(store.db)
      .find({ _id: { $gte: from } })
      .sort({ _id: 1 })
      .toArray();
    return { items: minuteDocs.map(viewMinute) };
  },
);

import { earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { minuteMetrics } from "#shared/metrics/minute-keeper";
import { viewMinute } from "../minutes.ts";

const HOUR = 60;

export const metrics = implement(
  "ops.metrics",
  async ({ params: { minutes = HOUR }, store, now }) => {
    const from = earlier(now, minutes * 60_000);
    const found = await minuteMetrics(store.db)
      .find({ _id: { $gte: from } })
      .sort({ _id: 1 })
      .toArray();
    return { items: found.map(viewMinute) };
  },
);

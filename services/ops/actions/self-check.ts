import { DAY_MS, earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { describeFault, findSelfCheck } from "../self-check.ts";

export const selfCheck = implement(
  "ops.selfCheck",
  async ({ params: { locale }, store, now }) => {
    const latestCheck = await findSelfCheck(store.db);
    // Ignores a result that is older than a day, because a running self-check would have replaced it. Such a result
    // remains when a backup is restored into an installation that runs no self-check.
    if (!latestCheck || latestCheck.at < earlier(now, DAY_MS))
      return { checkedAt: null, items: [] };
    return {
      checkedAt: latestCheck.at.toISOString(),
      items: latestCheck.faults.map((fault) => ({
        code: fault.code,
        subject: fault.subject,
        since: fault.since.toISOString(),
        ...describeFault(fault, locale),
        detail: fault.detail ?? null,
      })),
    };
  },
);

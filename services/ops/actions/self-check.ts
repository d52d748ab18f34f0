import { DAY_MS, earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { describeFault, findSelfCheck } from "../self-check.ts";

export const selfCheck = implement(
  "ops.selfCheck",
  async ({ params: { locale }, store, now }) => {
    const latest = await findSelfCheck(store.db);
    // A result that is older than a day is ignored. It comes from a backup that was restored into an installation which
    // runs no self-check.
    if (!latest || latest.at < earlier(now, DAY_MS))
      return { checkedAt: null, items: [] };
    return {
      checkedAt: latest.at.toISOString(),
      items: latest.faults.map((fault) => ({
        code: fault.code,
        subject: fault.subject,
        since: fault.since.toISOString(),
        ...describeFault(fault, locale),
        detail: fault.detail ?? null,
      })),
    };
  },
);

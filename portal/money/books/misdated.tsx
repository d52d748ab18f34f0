import type { VNode } from "preact";
import type { ResponseBody } from "../../api/api.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { t } from "./words.ts";

type Period = ResponseBody<"get", "/buildings/{id}/periods">["items"][number];

/** Lists wrong entries that a closed period still includes, because their reversals were booked after that period. */
export function MisdatedReversals({
  periods = [],
}: {
  periods: readonly Period[] | undefined;
}): VNode | null {
  const reversals = new Map(
    periods
      .flatMap(({ misdated = [] }) => misdated)
      .map((reversal) => [reversal.entryId, reversal]),
  );
  if (reversals.size === 0) return null;
  return (
    <div class="alert alert-warning">
      <p>{t.misdated}</p>
      <ul class="mb-0">
        {[...reversals.values()].map((reversal) => (
          <li key={reversal.entryId}>
            {[
              formatDay(reversal.day),
              reversal.name,
              formatMoney(reversal.amount, reversal.currency),
              t.reversedOn({ day: formatDay(reversal.reversedOn) }),
            ]
              .filter(Boolean)
              .join(" · ")}
          </li>
        ))}
      </ul>
    </div>
  );
}

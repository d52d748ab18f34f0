import type { VNode } from "preact";
import type { Answer } from "../../api/api.ts";
import { day, money } from "../../language/format.ts";
import { t } from "./words.ts";

type Period = Answer<"get", "/buildings/{id}/periods">["items"][number];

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
              day(reversal.day),
              reversal.name,
              money(reversal.amount, reversal.currency),
              t.reversedOn({ day: day(reversal.reversedOn) }),
            ]
              .filter(Boolean)
              .join(" · ")}
          </li>
        ))}
      </ul>
    </div>
  );
}

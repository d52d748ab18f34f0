import type { VNode } from "preact";
import type { Answer } from "../../api/api.ts";
import { day, money } from "../../language/format.ts";
import { t } from "./words.ts";

type Period = Answer<"get", "/buildings/{id}/periods">["items"][number];

/** Mistakes that closed days still count, because their reversals were booked later. */
export function Misdated({
  of = [],
}: {
  of: readonly Period[] | undefined;
}): VNode | null {
  const reversals = new Map(
    of.flatMap(({ misdated = [] }) => misdated).map((one) => [one.entryId, one]),
  );
  if (reversals.size === 0) return null;
  return (
    <div class="alert alert-warning">
      <p>{t.misdated}</p>
      <ul class="mb-0">
        {[...reversals.values()].map((one) => (
          <li key={one.entryId}>
            {[
              day(one.day),
              one.name,
              money(one.amount, one.currency),
              t.reversedOn({ day: day(one.reversedOn) }),
            ]
              .filter(Boolean)
              .join(" · ")}
          </li>
        ))}
      </ul>
    </div>
  );
}

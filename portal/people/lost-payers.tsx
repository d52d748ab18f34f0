/** Flats whose owner or tenant an earlier release has removed with their login. */
import type { VNode } from "preact";
import { day } from "../language/format.ts";
import type { Households } from "./households.ts";
import { flatHref } from "./parts.tsx";
import { t } from "./words.ts";

export const LostPayers = ({
  of,
  buildingId,
}: {
  of: Households["lostPayers"];
  buildingId: string;
}): VNode | null =>
  of.length === 0 ? null : (
    <div class="alert alert-warning">
      <p>{t.lostPayers}</p>
      <ul class="mb-0">
        {of.map(({ residencyId, unitId, unitName, relation, deletedAt }) => (
          <li key={residencyId}>
            <a class="alert-link" href={flatHref(buildingId, unitId)}>
              {unitName}
            </a>
            : {t.lostPayer({ relation, day: day(deletedAt) })}
          </li>
        ))}
      </ul>
    </div>
  );

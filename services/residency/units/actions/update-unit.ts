import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { revise } from "#shared/revise";
import { unitKey } from "#shared/text/name-key";
import { publishUnitUpdated } from "../../events.ts";
import { type UnitDoc, viewUnit } from "../../model.ts";
import { findActiveUnit, replaceUnit } from "../../repository.ts";
import { loadUnit } from "../../residencies/decide.ts";
import { changeShare } from "../history.ts";

export const updateUnit = implement(
  "residency.updateUnit",
  async ({ params, actor, ifMatch, store }) => {
    const { id, name, share, shareFrom, ...otherChanges } = params;
    await findActiveUnit(store.db, id, actor);
    return store.inTransaction(async (tx) => {
      const unit = await loadUnit(tx, id);
      checkVersion(unit, ifMatch);
      const nameFields = name !== undefined && {
        name,
        ...(name !== unit.name && { nameKey: unitKey(name) }),
      };
      const next: UnitDoc = revise(unit, tx.now, {
        ...otherChanges,
        ...(otherChanges.firstDay &&
          otherChanges.firstDay !== unit.firstDay && { firstDaySetAt: tx.now }),
        ...changeShare(
          unit,
          share === undefined && shareFrom ? unit.share : share,
          shareFrom,
          tx.now,
        ),
        ...nameFields,
      });
      await replaceUnit(tx, next);
      const fields = ["name", "floor", "share", "staircase", "firstDay"] as const;
      const changed = fields.filter(
        (field) => (next[field] ?? null) !== (unit[field] ?? null),
      );
      publishUnitUpdated(tx, next, actor.userId, changed);
      return viewUnit(next);
    });
  },
);

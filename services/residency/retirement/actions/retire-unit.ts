/**
 * Retires and restores units. A unit is retired when it is no longer managed, for example after a merger with another
 * unit. Its history stays readable.
 */

import { checkVersion } from "#backbone/basics";
import { addDays } from "#shared/days";
import { implement } from "#shared/domain/implement";
import { unitKey } from "#shared/text/name-key";
import { NotRetiredError, UnitRetiredError } from "../../errors.ts";
import { publishUnitEvent } from "../../events.ts";
import { type UnitDoc, viewUnit } from "../../model.ts";
import {
  findActiveUnit,
  findBuilding,
  findManagedUnit,
  replaceUnit,
} from "../../repository.ts";
import { loadUnit } from "../../residencies/decide.ts";
import { endOfDay, toLocalDay } from "../../residencies/stay.ts";
import { appendUseChange, findRetirement, undoRetirement } from "../../units/history.ts";
import { buildUniqueNameKey } from "../../units/unit-names.ts";
import { checkConfirmed, countAffected, loadOpenWork } from "../affected.ts";
import { END_UNIT_JOB, retireNow } from "../last-day.ts";
import { restorePeople } from "../restore-people.ts";

export const previewUnitRetirement = implement(
  "residency.previewUnitRetirement",
  async ({ params, actor, call, store }) => {
    const { _id, buildingId } = await findActiveUnit(store.db, params.id, actor);
    const affected = await store.inTransaction((tx) =>
      countAffected(tx, { unitId: _id }),
    );
    return {
      affected,
      ...(await loadOpenWork(call, actor, { buildingId, unitId: _id })),
    };
  },
);

export const retireUnit = implement(
  "residency.retireUnit",
  async ({ params: { id, lastDay, affected }, actor, ifMatch, store }) => {
    const { _id, buildingId } = await findActiveUnit(store.db, id, actor);
    const { timeZone } = await findBuilding(store.db, buildingId);
    const { userId: actorId } = actor;
    return store.inTransaction(async (tx) => {
      const storedUnit = await loadUnit(tx, _id);
      if (storedUnit.retiredAt) throw new UnitRetiredError();
      checkVersion(storedUnit, ifMatch);
      checkConfirmed(await countAffected(tx, { unitId: _id }), affected);
      // If a retirement is already planned for a later day, this request replaces it.
      const unit = undoRetirement(storedUnit, tx.now);
      let updatedUnit: UnitDoc = {
        ...unit,
        // Frees the unit's name, so that a new unit with the same name can be created.
        nameKey: buildUniqueNameKey(unit),
        ...appendUseChange(unit, false, lastDay && addDays(lastDay, 1), tx.now),
        ...nextVersionFields(unit, tx.now),
      };
      const dueAt = lastDay ? endOfDay(lastDay, timeZone) : tx.now;
      const timer = { kind: END_UNIT_JOB, key: _id };
      if (dueAt > tx.now) {
        await replaceUnit(tx, updatedUnit);
        await tx.reschedule({ ...timer, data: { unitId: _id, actorId }, dueAt });
      } else {
        updatedUnit = await retireNow(tx, updatedUnit, actorId);
        await tx.unschedule(timer);
      }
      publishUnitEvent(tx, "unit.retired", updatedUnit, actorId);
      return viewUnit(updatedUnit);
    });
  },
);

export const restoreUnit = implement(
  "residency.restoreUnit",
  async ({ params: { id, firstDay }, actor, ifMatch, store }) => {
    const { _id, buildingId } = await findManagedUnit(store.db, id, actor);
    const { timeZone } = await findBuilding(store.db, buildingId);
    return store.inTransaction(async (tx) => {
      const unit = await loadUnit(tx, _id);
      const retirement = findRetirement(unit);
      if (!retirement) throw new NotRetiredError("unit");
      checkVersion(unit, ifMatch);
      const isUndo = !firstDay || firstDay <= (retirement.from ?? "");
      const updatedUnit: UnitDoc = {
        ...(isUndo
          ? undoRetirement(unit, tx.now)
          : { ...unit, ...appendUseChange(unit, true, firstDay, tx.now) }),
        nameKey: unitKey(unit.name),
        retiredAt: null,
        ...nextVersionFields(unit, tx.now),
      };
      await replaceUnit(tx, updatedUnit);
      await tx.unschedule({ kind: END_UNIT_JOB, key: _id });
      publishUnitEvent(tx, "unit.restored", updatedUnit, actor.userId);
      const removedFrom =
        retirement.from ?? toLocalDay(new Date(retirement.at), timeZone);
      if (unit.retiredAt && (firstDay ?? "") <= removedFrom)
        await restorePeople(tx, updatedUnit, unit.retiredAt, actor.userId);
      return viewUnit(updatedUnit);
    });
  },
);

const nextVersionFields = ({ version }: UnitDoc, now: Date) => ({
  version: version + 1,
  updatedAt: now,
});

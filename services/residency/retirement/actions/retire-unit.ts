/** Retires a unit, for example after merging it with another one. Its history remains readable. */

import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { unitKey } from "#shared/text/name-key";
import { BuildingRetiredError, NotRetiredError, UnitRetiredError } from "../../errors.ts";
import { publishUnitStep } from "../../events.ts";
import { type UnitDoc, viewUnit } from "../../model.ts";
import {
  findBuilding,
  findManagedUnit,
  findOpenUnit,
  replaceUnit,
} from "../../repository.ts";
import { unitOf } from "../../residencies/decide.ts";
import { dayOf, endOf } from "../../residencies/stay.ts";
import { shiftDay } from "../../units/days.ts";
import { changeUse, findRemoval, undoRemoval } from "../../units/history.ts";
import { ownKey } from "../../units/unit-names.ts";
import { affectedBy, checkConfirmed, openTickets } from "../affected.ts";
import { bringBack } from "../bring-back.ts";
import { END_UNIT, retireNow } from "../last-day.ts";

export const previewUnitRetirement = implement(
  "residency.previewUnitRetirement",
  async ({ params, actor, call, store }) => {
    const { _id, buildingId } = await findOpenUnit(store.db, params.id, actor);
    const affected = await store.inTransaction((tx) => affectedBy(tx, { unitId: _id }));
    return {
      affected,
      openTickets: await openTickets(call, { buildingId, unitId: _id }),
    };
  },
);

export const retireUnit = implement(
  "residency.retireUnit",
  async ({ params: { id, lastDay, affected }, actor, ifMatch, store }) => {
    const { _id, buildingId } = await findOpenUnit(store.db, id, actor);
    const { timeZone } = await findBuilding(store.db, buildingId);
    const { userId: actorId } = actor;
    return store.inTransaction(async (tx) => {
      const stored = await unitOf(tx, _id);
      if (stored.retiredAt) throw new UnitRetiredError();
      checkVersion(stored, ifMatch);
      checkConfirmed(await affectedBy(tx, { unitId: _id }), affected);
      // Another last day replaces one that has not ended.
      const unit = undoRemoval(stored, tx.now);
      let next: UnitDoc = {
        ...unit,
        // Releases its name, so that its successor can be entered.
        nameKey: ownKey(unit),
        ...changeUse(unit, false, lastDay && shiftDay(lastDay, 1), tx.now),
        ...edited(unit, tx.now),
      };
      const dueAt = lastDay ? endOf(lastDay, timeZone) : tx.now;
      const timer = { kind: END_UNIT, key: _id };
      if (dueAt > tx.now) {
        await replaceUnit(tx, next);
        await tx.reschedule({ ...timer, data: { unitId: _id, actorId }, dueAt });
      } else {
        next = await retireNow(tx, next, actorId);
        await tx.unschedule(timer);
      }
      publishUnitStep(tx, "unit.retired", next, actorId);
      return viewUnit(next);
    });
  },
);

export const restoreUnit = implement(
  "residency.restoreUnit",
  async ({ params: { id, firstDay }, actor, ifMatch, store }) => {
    const { _id, buildingId } = await findManagedUnit(store.db, id, actor);
    const { retiredAt, timeZone } = await findBuilding(store.db, buildingId);
    if (retiredAt) throw new BuildingRetiredError();
    return store.inTransaction(async (tx) => {
      const unit = await unitOf(tx, _id);
      const removal = findRemoval(unit);
      if (!removal) throw new NotRetiredError("unit");
      checkVersion(unit, ifMatch);
      const isUndo = !firstDay || firstDay <= (removal.from ?? "");
      const next: UnitDoc = {
        ...(isUndo
          ? undoRemoval(unit, tx.now)
          : { ...unit, ...changeUse(unit, true, firstDay, tx.now) }),
        nameKey: unitKey(unit.name),
        retiredAt: null,
        ...edited(unit, tx.now),
      };
      await replaceUnit(tx, next);
      await tx.unschedule({ kind: END_UNIT, key: _id });
      publishUnitStep(tx, "unit.restored", next, actor.userId);
      const removedFrom = removal.from ?? dayOf(new Date(removal.at), timeZone);
      if (unit.retiredAt && (firstDay ?? "") <= removedFrom)
        await bringBack(tx, next, unit.retiredAt, actor.userId);
      return viewUnit(next);
    });
  },
);

const edited = ({ version }: UnitDoc, now: Date) => ({
  version: version + 1,
  updatedAt: now,
});

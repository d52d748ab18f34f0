/** Retires a unit, for example after merging it with another one. Its history remains readable. */

import { DateTime } from "luxon";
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
import { changeUse } from "../../units/history.ts";
import { ownKey } from "../../units/unit-names.ts";
import { affectedBy, checkConfirmed, clear, openTickets } from "../affected.ts";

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
  async ({ params, actor, ifMatch, store }) => {
    const { _id } = await findOpenUnit(store.db, params.id, actor);
    return store.inTransaction(async (tx) => {
      const unit = await unitOf(tx, _id);
      if (unit.retiredAt) throw new UnitRetiredError();
      checkVersion(unit, ifMatch);
      checkConfirmed(await affectedBy(tx, { unitId: _id }), params.affected);
      // Releases its name.
      const next: UnitDoc = {
        ...unit,
        nameKey: ownKey(unit),
        retiredAt: tx.now,
        ...changeUse(
          unit,
          false,
          params.lastDay &&
            DateTime.fromISO(params.lastDay).plus({ days: 1 }).toFormat("yyyy-MM-dd"),
          tx.now,
        ),
        ...edited(unit, tx.now),
      };
      await replaceUnit(tx, next);
      await clear(tx, { unitId: _id }, unit.buildingId, actor.userId);
      publishUnitStep(tx, "unit.retired", next, actor.userId);
      return viewUnit(next);
    });
  },
);

export const restoreUnit = implement(
  "residency.restoreUnit",
  async ({ params, actor, ifMatch, store }) => {
    const { _id, buildingId } = await findManagedUnit(store.db, params.id, actor);
    if ((await findBuilding(store.db, buildingId)).retiredAt)
      throw new BuildingRetiredError();
    return store.inTransaction(async (tx) => {
      const unit = await unitOf(tx, _id);
      if (!unit.retiredAt) throw new NotRetiredError("unit");
      checkVersion(unit, ifMatch);
      const next: UnitDoc = {
        ...unit,
        nameKey: unitKey(unit.name),
        retiredAt: null,
        ...changeUse(unit, true, params.firstDay, tx.now),
        ...edited(unit, tx.now),
      };
      await replaceUnit(tx, next);
      publishUnitStep(tx, "unit.restored", next, actor.userId);
      return viewUnit(next);
    });
  },
);

const edited = ({ version }: UnitDoc, now: Date) => ({
  version: version + 1,
  updatedAt: now,
});

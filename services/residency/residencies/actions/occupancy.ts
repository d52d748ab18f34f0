import { unchanged } from "#shared/dated";
import { implement } from "#shared/domain/implement";
import type { UnitDoc } from "../../model.ts";
import {
  buildings,
  contacts,
  removedContacts,
  residencies,
  units,
} from "../../repository.ts";
import { extendToLastDay } from "../../retirement/last-payers.ts";
import { listShares, listUse } from "../../units/history.ts";
import { accountsOf } from "../claimants.ts";
import { occupantsOf } from "../occupants.ts";

export const occupancy = implement(
  "residency.occupancy",
  async ({ params: { buildingId }, store: { db }, call }) => {
    const [building, found, residents, listed, removed] = await Promise.all([
      buildings(db).findOne({ _id: buildingId }),
      units(db).find({ buildingId }).toArray(),
      residencies(db)
        .find({
          buildingId,
          $or: [
            { status: { $in: ["verified", "upcoming", "revoked"] } },
            // Without a method, it was a claim that its author has withdrawn.
            { status: "ended", method: { $ne: null } },
          ],
        })
        .toArray(),
      contacts(db).find({ buildingId }).toArray(),
      removedContacts(db).find({ buildingId }).toArray(),
    ]);
    const accounts = await accountsOf(
      call,
      residents.map(({ userId }) => userId),
    );
    const { people, paired } = occupantsOf(residents, [...listed, ...removed], accounts);
    // Fees may now be charged by these pairs, so a later correction must not part them.
    for (const { _id, contactId } of paired)
      await residencies(db).updateOne({ _id }, { $set: { contactId } });
    const uses = new Map(
      found.map((unit) => [unit._id, listUse(unit, building?.retiredAt)]),
    );
    const findUse = (unitId: string) => uses.get(unitId) ?? unchanged(true);
    const withHistory = (unit: UnitDoc) => ({
      id: unit._id,
      name: unit.name,
      share: unit.share ?? null,
      shares: listShares(unit),
      inUse: findUse(unit._id),
      ...(unit.undoneRemovals && { undoneRemovals: unit.undoneRemovals }),
    });
    return {
      units: found.filter(({ retiredAt }) => !retiredAt).map(withHistory),
      retiredUnits: found.filter(({ retiredAt }) => retiredAt).map(withHistory),
      people: people.flatMap((one) => extendToLastDay(one, findUse(one.unitId))),
    };
  },
);

export const listedAddresses = implement(
  "residency.listedAddresses",
  async ({ params: { buildingId, unitIds }, store: { db } }) => {
    const found = await contacts(db)
      .find({ buildingId, unitId: { $in: unitIds } })
      .toArray();
    return {
      people: found.flatMap(({ id, recordId = id, unitId, name, email }) =>
        name && email ? { unitId, ...(recordId && { recordId }), name, email } : [],
      ),
    };
  },
);

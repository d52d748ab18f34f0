import { implement } from "#shared/domain/implement";
import type { UnitDoc } from "../../model.ts";
import { contacts, residencies, units } from "../../repository.ts";
import { listShares, listUse } from "../../units/history.ts";
import { accountsOf } from "../claimants.ts";
import { occupantsOf } from "../occupants.ts";

const withHistory = (unit: UnitDoc) => ({
  id: unit._id,
  name: unit.name,
  share: unit.share ?? null,
  shares: listShares(unit),
  inUse: listUse(unit),
});

export const occupancy = implement(
  "residency.occupancy",
  async ({ params: { buildingId }, store: { db }, call }) => {
    const [found, residents, listed] = await Promise.all([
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
    ]);
    const accounts = await accountsOf(
      call,
      residents.map(({ userId }) => userId),
    );
    return {
      units: found.filter(({ retiredAt }) => !retiredAt).map(withHistory),
      retiredUnits: found.filter(({ retiredAt }) => retiredAt).map(withHistory),
      people: occupantsOf(residents, listed, accounts),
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
      people: found.flatMap(({ unitId, name, email }) =>
        name && email ? { unitId, name, email } : [],
      ),
    };
  },
);

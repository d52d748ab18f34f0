import { implement } from "#shared/domain/implement";
import { createHistory } from "#shared/value-history";
import type { UnitDoc } from "../../model.ts";
import {
  buildings,
  contacts,
  removedContacts,
  residencies,
  units,
} from "../../repository.ts";
import { extendToLastDay } from "../../retirement/last-payers.ts";
import { buildUseHistory, getShareHistory } from "../../units/history.ts";
import { loadAccounts } from "../claimants.ts";
import { mergeOccupants } from "../occupants.ts";

export const occupancy = implement(
  "residency.occupancy",
  async ({ params: { buildingId }, store: { db }, call }) => {
    const [building, unitDocs, residents, contactDocs, retiredContacts] =
      await Promise.all([
        buildings(db).findOne({ _id: buildingId }),
        units(db).find({ buildingId }).toArray(),
        residencies(db)
          .find({
            buildingId,
            $or: [
              { status: { $in: ["verified", "upcoming", "revoked"] } },
              // An ended residency without a verification `method` is a withdrawn request to join, so it is left out.
              { status: "ended", method: { $ne: null } },
            ],
          })
          .toArray(),
        contacts(db).find({ buildingId }).toArray(),
        removedContacts(db).find({ buildingId }).toArray(),
      ]);
    const accounts = await loadAccounts(
      call,
      residents.map(({ userId }) => userId),
    );
    const { people, newMatches } = mergeOccupants(
      residents,
      [...contactDocs, ...retiredContacts],
      accounts,
    );
    // Stores each new match between a residency and a contact, which was found by name or e-mail address. Fees may now
    // be charged on the basis of the match, so it must survive a later correction of that name or address.
    for (const { _id, contactId } of newMatches)
      await residencies(db).updateOne({ _id }, { $set: { contactId } });
    const useHistories = new Map(
      unitDocs.map((unit) => [unit._id, buildUseHistory(unit, building?.retiredAt)]),
    );
    const getUseHistory = (unitId: string) =>
      useHistories.get(unitId) ?? createHistory(true);
    const withHistory = (unit: UnitDoc) => ({
      id: unit._id,
      name: unit.name,
      ...(unit.staircase && { staircase: unit.staircase }),
      share: unit.share,
      shares: getShareHistory(unit),
      inUse: getUseHistory(unit._id),
      ...(unit.undoneRemovals && { undoneRemovals: unit.undoneRemovals }),
    });
    return {
      units: unitDocs.filter(({ retiredAt }) => !retiredAt).map(withHistory),
      retiredUnits: unitDocs.filter(({ retiredAt }) => retiredAt).map(withHistory),
      people: people.flatMap((person) =>
        extendToLastDay(person, getUseHistory(person.unitId)),
      ),
    };
  },
);

export const listedAddresses = implement(
  "residency.listedAddresses",
  async ({ params: { buildingId, unitIds }, store: { db } }) => {
    const contactDocs = await contacts(db)
      .find({ buildingId, unitId: { $in: unitIds } })
      .toArray();
    return {
      people: contactDocs.flatMap(({ id, recordId = id, unitId, name, email }) =>
        name && email ? { unitId, ...(recordId && { recordId }), name, email } : [],
      ),
    };
  },
);

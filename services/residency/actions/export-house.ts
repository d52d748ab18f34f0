import { implement } from "../../../mixins/domain/implement.ts";
import { longSheetOf } from "../../../mixins/kit/spreadsheet.ts";
import { PIECE } from "../../../mixins/kit/turns.ts";
import { accountsOf } from "../claimants.ts";
import { rowsOfHouse } from "../house-rows.ts";
import { COLUMNS } from "../list-rows.ts";
import { contacts, findManagedBuilding, residencies, units } from "../repository.ts";

export const exportHouse = implement(
  "residency.exportHouse",
  async ({ params, actor, call, store: { db } }) => {
    const { id: buildingId, acceptLanguage } = params;
    await findManagedBuilding(db, buildingId, actor);
    const [known, listed, residents] = await Promise.all([
      units(db).find({ buildingId, retiredAt: null }).batchSize(PIECE).toArray(),
      contacts(db).find({ buildingId }).batchSize(PIECE).toArray(),
      residencies(db)
        .find({ buildingId, status: { $in: ["verified", "upcoming"] } })
        .batchSize(PIECE)
        .toArray(),
    ]);
    const accounts = await accountsOf(
      call,
      residents.map(({ userId }) => userId),
    );
    const rows = rowsOfHouse({ units: known, listed, residents, accounts });
    return { csv: await longSheetOf(rows, (row) => row, COLUMNS, acceptLanguage) };
  },
);

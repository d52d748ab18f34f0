import { CHUNK_SIZE } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { packList } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { contacts, findManagedBuilding, residencies, units } from "../../repository.ts";
import { loadAccounts } from "../../residencies/claimants.ts";
import type { buildExportCsv } from "../export-sheet.ts";
import { COLUMNS } from "../list-rows.ts";

const buildCsvInWorker = inWorker<typeof buildExportCsv>(
  new URL("../export-sheet.ts", import.meta.url),
  "buildExportCsv",
);

export const exportHouse = implement(
  "residency.exportHouse",
  async ({ params, actor, call, store: { db } }) => {
    const { id: buildingId, acceptLanguage } = params;
    await findManagedBuilding(db, buildingId, actor);
    const [unitDocs, contactDocs, residents] = await Promise.all([
      units(db).find({ buildingId, retiredAt: null }).batchSize(CHUNK_SIZE).toArray(),
      contacts(db).find({ buildingId }).batchSize(CHUNK_SIZE).toArray(),
      residencies(db)
        .find({ buildingId, status: { $in: ["verified", "upcoming"] } })
        .batchSize(CHUNK_SIZE)
        .toArray(),
    ]);
    const accounts = await loadAccounts(
      call,
      residents.map(({ userId }) => userId),
    );
    const buildingData = {
      units: await packList(unitDocs),
      listed: await packList(contactDocs),
      residents: await packList(residents),
      accounts,
    };
    return { csv: await buildCsvInWorker(buildingData, COLUMNS, acceptLanguage) };
  },
);

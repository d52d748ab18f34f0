import type { Db } from "mongodb";
import { joinHeadings } from "#shared/tables/layout";
import { statements } from "../repository.ts";
import type { ExportSetting } from "./read-export.ts";

/** A layout that none of this many tables has had is forgotten. */
const MAX_TABLES = 100;

/** How the building's earlier tables were read. A withdrawn one may have been misread. */
export async function loadRemembered(
  db: Db,
  buildingId: string,
): Promise<Pick<ExportSetting, "remembered" | "layouts">> {
  const earlier = await statements(db)
    .find(
      { buildingId, table: { $exists: true }, withdrawal: { $exists: false } },
      { sort: { _id: -1 }, limit: MAX_TABLES, projection: { table: 1, mapping: 1 } },
    )
    .toArray();
  return {
    remembered: earlier.find(({ mapping }) => mapping)?.mapping,
    layouts: earlier.map(({ table, mapping }) => ({
      headings: joinHeadings(table?.columns ?? []),
      columns: mapping?.options.columns,
    })),
  };
}

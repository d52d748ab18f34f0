import type { Db } from "mongodb";
import { joinHeadings } from "#shared/tables/layout";
import { statements } from "../repository.ts";
import type { ExportSettings } from "./read-export.ts";

/** The number of recent imports whose table layouts are remembered. A layout that none of them has is forgotten. */
const MAX_REMEMBERED_TABLES = 100;

/**
 * Loads the column layouts and options of the building's earlier CSV and .xlsx imports, so that the next file can be
 * read in the same way. Withdrawn statements are left out, because they may have been misread.
 */
export async function loadRememberedLayouts(
  db: Db,
  buildingId: string,
): Promise<Pick<ExportSettings, "remembered" | "layouts">> {
  const earlierImports = await statements(db)
    .find(
      { buildingId, table: { $exists: true }, withdrawal: { $exists: false } },
      {
        sort: { _id: -1 },
        limit: MAX_REMEMBERED_TABLES,
        projection: { table: 1, mapping: 1 },
      },
    )
    .toArray();
  return {
    remembered: earlierImports.find(({ mapping }) => mapping)?.mapping,
    layouts: earlierImports.map(({ table, mapping }) => ({
      headings: joinHeadings(table?.columns ?? []),
      columns: mapping?.options.columns,
    })),
  };
}

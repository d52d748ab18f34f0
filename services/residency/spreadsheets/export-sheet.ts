/**
 * Builds the CSV export of a building's units and people. It runs in a worker thread, because sorting thousands of
 * names would block the event loop.
 */
import { formatCsv } from "#shared/text/spreadsheet";
import { type PackedList, unpackList } from "#shared/workers/packed";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { ResidencyDoc, UnitDoc } from "../model.ts";
import { type BuildingData, buildExportRows } from "./export-rows.ts";

interface PackedBuildingData extends Pick<BuildingData, "accounts"> {
  units: PackedList<UnitDoc>;
  listed: PackedList<ContactDoc>;
  residents: PackedList<ResidencyDoc>;
}

export async function buildExportCsv(
  { units, listed, residents, accounts }: PackedBuildingData,
  columns: readonly string[],
  acceptLanguage: string | undefined,
): Promise<string> {
  const rows = buildExportRows({
    units: await unpackList(units),
    listed: await unpackList(listed),
    residents: await unpackList(residents),
    accounts,
  });
  return formatCsv(rows, columns, acceptLanguage);
}

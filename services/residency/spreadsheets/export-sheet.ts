/** Writes the export of a building. Runs in a worker thread, because sorting thousands of names is slow. */
import { sheetOf } from "#shared/text/spreadsheet";
import { type Packed, unpack } from "#shared/workers/packed";
import type { ContactDoc } from "../contacts/contacts.ts";
import type { ResidencyDoc, UnitDoc } from "../model.ts";
import { type KnownHouse, rowsOfHouse } from "./export-rows.ts";

interface Exported extends Pick<KnownHouse, "accounts"> {
  units: Packed<UnitDoc>;
  listed: Packed<ContactDoc>;
  residents: Packed<ResidencyDoc>;
}

export async function sheetOfHouse(
  { units, listed, residents, accounts }: Exported,
  columns: readonly string[],
  acceptLanguage: string | undefined,
): Promise<string> {
  const rows = rowsOfHouse({
    units: await unpack(units),
    listed: await unpack(listed),
    residents: await unpack(residents),
    accounts,
  });
  return sheetOf(rows, columns, acceptLanguage);
}

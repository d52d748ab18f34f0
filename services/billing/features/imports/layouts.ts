/**
 * Stores the column layouts of the spreadsheets that a building has imported, so that a manager has to explain each
 * layout only once.
 */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { Layout } from "#shared/tables/layout";

const layouts = declareCollection<LayoutDoc>("table_layouts");

type ImportKind = "charges" | "balances" | "amounts";

/** The remembered layout of a spreadsheet. `_id` is `{building}/{kind}/{checksum of the headings}`. */
interface LayoutDoc extends Layout {
  _id: string;
}

export function loadLayouts(
  db: Db,
  buildingId: string,
  kind: ImportKind,
): Promise<Layout[]> {
  const prefix = `${buildingId}/${kind}/`;
  return layouts(db)
    .find({ _id: { $gt: prefix, $lt: `${prefix}~` } })
    .toArray();
}

/**
 * Remembers a spreadsheet's layout for later imports with the same headings.
 * @param layout undefined if the rows were sent as JSON, in which case nothing is saved
 */
export async function saveLayout(
  tx: Tx<"billing">,
  buildingId: string,
  kind: ImportKind,
  layout: Layout | undefined,
): Promise<void> {
  if (!layout?.headings) return;
  const { headings, columns, signWords } = layout;
  const checksum = createHash("sha256").update(headings).digest("hex");
  await layouts(tx).replaceOne(
    { _id: `${buildingId}/${kind}/${checksum}` },
    { headings, ...(columns && { columns }), ...(signWords && { signWords }) },
    { upsert: true },
  );
}

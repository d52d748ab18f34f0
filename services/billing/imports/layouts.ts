/** The layouts of the tables that a building has imported, so that it is asked about each only once. */
import { createHash } from "node:crypto";
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { Layout } from "#shared/tables/layout";

const layouts = declareCollection<LayoutDoc>("table_layouts");

type Kind = "charges" | "balances" | "amounts";

/** `_id` is `{building}/{kind}/{checksum of the headings}`. */
interface LayoutDoc extends Layout {
  _id: string;
}

export function loadLayouts(db: Db, buildingId: string, kind: Kind): Promise<Layout[]> {
  const prefix = `${buildingId}/${kind}/`;
  return layouts(db)
    .find({ _id: { $gt: prefix, $lt: `${prefix}~` } })
    .toArray();
}

/** @param layout undefined for rows that were sent as JSON */
export async function saveLayout(
  tx: Tx<"billing">,
  buildingId: string,
  kind: Kind,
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

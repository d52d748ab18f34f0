/** Each form of file describes a payment in its own words, so the same payment can't be recognised across them. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { statements, transfers } from "./repository.ts";

const listHeadings = ({ table }: Pick<StatementDoc, "table">): string =>
  (table?.columns ?? [])
    .map(({ heading, readAs }) => (readAs === "day" ? `day:${heading}` : heading))
    .filter(Boolean)
    .join();

/**
 * A table whose columns were read differently is another form, unless an earlier release has read the same headings so.
 * @returns the ids of those statements
 * @throws OtherFormError
 */
export async function checkForm(
  tx: Tx<"billing">,
  read: Pick<StatementDoc, "buildingId" | "layout" | "table">,
  fresh: readonly TransferDoc[],
): Promise<Set<string>> {
  const { buildingId, layout } = read;
  const reread = new Set<string>();
  const form = fresh[0]?.form;
  if (!form) return reread;
  // Transfers from earlier releases have no form, and were CAMT.
  const others: Filter<TransferDoc>[] = [
    { form: form === "camt" ? { $in: ["mt940", "csv"] } : { $ne: form } },
  ];
  if (layout !== undefined) {
    const tables = await statements(tx)
      .find(
        { buildingId, layout: { $exists: true, $ne: layout } },
        { projection: { table: 1, marksOverlaps: 1 } },
      )
      .toArray();
    for (const one of tables)
      if (!one.marksOverlaps && listHeadings(one) === listHeadings(read))
        reread.add(one._id);
    others.push({
      statementId: { $in: tables.flatMap(({ _id }) => (reread.has(_id) ? [] : _id)) },
    });
  }
  const days = [...new Set(fresh.map(({ day }) => day))];
  const other = await transfers(tx).findOne({
    buildingId,
    day: { $in: days },
    $or: others,
  });
  if (other) throw new OtherFormError(other.day);
  return reread;
}

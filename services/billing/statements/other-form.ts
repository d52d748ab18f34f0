/** Each form of file describes a payment in its own words, so the same payment can't be recognised across them. */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { OtherFormError } from "./errors.ts";
import type { StatementDoc, TransferDoc } from "./model.ts";
import { STATEMENTS, TRANSFERS } from "./repository.ts";

/** @param layout of a table: one whose columns were read differently is another form @throws OtherFormError */
export async function checkForm(
  tx: Tx<"billing">,
  buildingId: string,
  fresh: readonly TransferDoc[],
  layout: string | undefined,
): Promise<void> {
  const form = fresh[0]?.form;
  if (!form) return;
  // Transfers from earlier releases have no form, and were CAMT.
  const others: Filter<TransferDoc>[] = [
    { form: form === "camt" ? { $in: ["mt940", "csv"] } : { $ne: form } },
  ];
  if (layout !== undefined) {
    const tables = await tx
      .collection<StatementDoc>(STATEMENTS)
      .find(
        { buildingId, layout: { $exists: true, $ne: layout } },
        { projection: { _id: 1 } },
      )
      .toArray();
    others.push({ statementId: { $in: tables.map(({ _id }) => _id) } });
  }
  const days = [...new Set(fresh.map(({ day }) => day))];
  const other = await tx
    .collection<TransferDoc>(TRANSFERS)
    .findOne({ buildingId, day: { $in: days }, $or: others });
  if (other) throw new OtherFormError(other.day);
}

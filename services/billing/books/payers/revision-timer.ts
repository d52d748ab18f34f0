/** Schedules the job that checks an account's reminder fees and write-offs again after its balance has changed. */
import type { Tx } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { REMINDER_FEE_FILTER } from "../../documents/invoices/reminder-fee.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { ItemDoc } from "./item.ts";
import { items } from "./repository.ts";

export const REVISE_KIND = "revise-account";

const UNCHECKED_FEE_FILTER = { isUnchecked: true, status: { $ne: "void" } } as const;

export interface RevisionJobData {
  buildingId: string;
  accountId: string;
}

/**
 * Schedules a job that checks whether an account's write-offs and reminder fees are still justified after its balance
 * has changed. Accounts without write-offs, and without reminder fees that the change may affect, are skipped.
 * @param changes the accounts whose balance has changed, each with the day from which it has changed
 */
export async function scheduleAccountRechecks(
  tx: Tx<"billing">,
  changes: readonly Pick<ItemDoc, "accountId" | "day">[],
): Promise<void> {
  const [firstDay] = changes.map(({ day }) => day).sort();
  if (!firstDay) return;
  const accountId = { $in: [...new Set(changes.map((change) => change.accountId))] };
  const options = { projection: { buildingId: 1, accountId: 1 } };
  // Starts one day earlier, because `firstDay` is a local date and may begin before midnight UTC.
  const issuedAt = { $gte: new Date(Date.parse(firstDay) - DAY_MS) };
  const fees = await invoices(tx)
    .find(
      { accountId, ...REMINDER_FEE_FILTER, $or: [{ issuedAt }, UNCHECKED_FEE_FILTER] },
      options,
    )
    .toArray();
  const writeOffs = await items(tx)
    .find({ accountId, kind: "write_off" }, options)
    .toArray();
  const buildingIdByAccount = new Map(
    [...fees, ...writeOffs].map((doc) => [doc.accountId ?? "", doc.buildingId]),
  );
  for (const [key, buildingId] of buildingIdByAccount)
    await tx.reschedule({
      kind: REVISE_KIND,
      key,
      data: { buildingId, accountId: key } satisfies RevisionJobData,
    });
}

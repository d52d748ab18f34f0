/** Has the reminder fees and write-offs of an account looked at again, after its money has changed. */
import type { Tx } from "#backbone";
import { DAY_MS } from "#backbone/basics";
import { ARE_FEES } from "../invoices/reminder-fee.ts";
import { invoices } from "../invoices/repository.ts";
import type { ItemDoc } from "./item.ts";
import { items } from "./repository.ts";

export const REVISE = "revise-account";

/** Earlier releases revised no fee, so each of theirs is looked at once. */
const UNREVISED = { feeOf: { $exists: false }, status: { $ne: "void" } } as const;

export interface Revising {
  buildingId: string;
  accountId: string;
}

/** @param moved the accounts whose balance has changed, and from which day on */
export async function scheduleRevisions(
  tx: Tx<"billing">,
  moved: readonly Pick<ItemDoc, "accountId" | "day">[],
): Promise<void> {
  const [firstDay] = moved.map(({ day }) => day).sort();
  if (!firstDay) return;
  const accountId = { $in: [...new Set(moved.map((one) => one.accountId))] };
  const options = { projection: { buildingId: 1, accountId: 1 } };
  // A day earlier, for any time zone.
  const issuedAt = { $gte: new Date(Date.parse(firstDay) - DAY_MS) };
  const fees = await invoices(tx)
    .find({ accountId, ...ARE_FEES, $or: [{ issuedAt }, UNREVISED] }, options)
    .toArray();
  const writeOffs = await items(tx)
    .find({ accountId, kind: "write_off" }, options)
    .toArray();
  const found = new Map(
    [...fees, ...writeOffs].map((one) => [one.accountId ?? "", one.buildingId]),
  );
  for (const [key, buildingId] of found)
    await tx.reschedule({
      kind: REVISE,
      key,
      data: { buildingId, accountId: key } satisfies Revising,
    });
}

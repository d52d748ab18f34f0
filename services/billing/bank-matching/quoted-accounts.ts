/** Finds the payer accounts whose own reference a transfer quotes, as a reminder asks for. */
import type { TransferDoc } from "../bank-files/model.ts";
import type { AccountDoc } from "../payers/account.ts";
import { parseAccountReferences } from "../payers/reference.ts";
import { accounts, type Writer } from "../payers/repository.ts";
import { referencesOf } from "./named.ts";

const listEnds = (credit: TransferDoc): string[] =>
  parseAccountReferences(referencesOf(credit));

/** @returns a function that lists the accounts for one of these credits */
export async function loadQuotedAccounts(
  tx: Writer,
  buildingIds: readonly string[],
  credits: readonly TransferDoc[],
): Promise<(credit: TransferDoc) => Pick<AccountDoc, "_id" | "buildingId">[]> {
  if (credits.flatMap(listEnds).length === 0) return () => [];
  const all = await accounts(tx)
    .find(
      { buildingId: { $in: [...buildingIds] } },
      { projection: { buildingId: 1, ledgers: 1 } },
    )
    .toArray();
  // An account that was merged into another has left its id in the ledgers of that one.
  return (credit) =>
    listEnds(credit).flatMap((end) =>
      all.filter(({ _id, ledgers }) => [_id, ...ledgers].some((id) => id.endsWith(end))),
    );
}

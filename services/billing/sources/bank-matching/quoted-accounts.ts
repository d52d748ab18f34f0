/**
 * Finds the payer accounts whose account reference appears in a transfer. A reminder asks the payer to quote this
 * reference if the debts have no invoice. It contains the last characters of the account's id.
 */

import type { AccountDoc } from "../../books/payers/account.ts";
import { parseAccountReferences } from "../../books/payers/reference.ts";
import { type AccountsTx, accounts } from "../../books/payers/repository.ts";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { listReferences } from "./mentions.ts";

const listIdSuffixes = (credit: TransferDoc): string[] =>
  parseAccountReferences(listReferences(credit));

/**
 * Loads the payer accounts of the buildings if any credit quotes an account reference.
 * @returns a function that lists the accounts that one of these credits quotes
 */
export async function loadQuotedAccounts(
  tx: AccountsTx,
  buildingIds: readonly string[],
  credits: readonly TransferDoc[],
): Promise<(credit: TransferDoc) => Pick<AccountDoc, "_id" | "buildingId">[]> {
  if (credits.flatMap(listIdSuffixes).length === 0) return () => [];
  const payerAccounts = await accounts(tx)
    .find(
      { buildingId: { $in: [...buildingIds] } },
      { projection: { buildingId: 1, ledgers: 1 } },
    )
    .toArray();
  // Also compare the ids in `ledgers`, which lists the accounts that were merged into this one, so that their old
  // references still work.
  return (credit) =>
    listIdSuffixes(credit).flatMap((suffix) =>
      payerAccounts.filter(({ _id, ledgers }) =>
        [_id, ...ledgers].some((id) => id.endsWith(suffix)),
      ),
    );
}

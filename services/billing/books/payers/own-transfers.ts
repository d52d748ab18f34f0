/** Decides what a payer may see of the bank transfers on their accounts, and of the IBANs learned from them. */
import type { Db } from "mongodb";
import type { TransferDoc } from "../../documents/bank-files/model.ts";
import { transfers } from "../../documents/bank-files/repository.ts";
import type { AccountDoc } from "./account.ts";
import { toSignedAmount } from "./item.ts";
import { splitName } from "./name-words.ts";
import { items } from "./repository.ts";

/**
 * Whether the sender's name has the payer's first and last name. A surname alone is not enough, because the sender may
 * be a relative.
 */
function isSentBy(senderName: string | null, payerName: string): boolean {
  const senderWords = splitName(senderName ?? "");
  const [first = "", ...rest] = splitName(payerName);
  const last = rest.at(-1);
  return (
    senderWords.includes(first) &&
    (last ? senderWords.includes(last) : senderWords.length === 1)
  );
}

/**
 * Of a transfer that somebody else has sent, or that pays for others too, only the person's amount and day are listed.
 * `accounts` are the given ones, without the IBANs that they have learned only from other people's transfers.
 */
export async function loadOwnTransfers(
  db: Db,
  accounts: readonly AccountDoc[],
): Promise<{ transfers: object[]; accounts: AccountDoc[] }> {
  const accountIds = accounts.map(({ _id }) => _id);
  const ownItems = await items(db)
    .find(
      { accountId: { $in: accountIds }, transferId: { $type: "string" } },
      { sort: { _id: 1 } },
    )
    .toArray();
  const isSender = ({ name }: TransferDoc): boolean =>
    accounts.some((account) => isSentBy(name, account.name));
  const isOwn = (transfer: TransferDoc): boolean =>
    (transfer.parts ?? []).every(({ accountId }) => accountIds.includes(accountId)) &&
    isSender(transfer);
  const transferDocs = await transfers(db)
    .find({ _id: { $in: ownItems.flatMap(({ transferId }) => transferId ?? []) } })
    .toArray();
  const details = new Map(
    transferDocs
      .filter(isOwn)
      .map(({ _id, name, iban, text }) => [_id, { name, iban, text }]),
  );
  const learnedIbans = new Set(
    ownItems.flatMap(({ iban, ibanProof }) => (ibanProof === "first" && iban) || []),
  );
  const ownIbans = new Set(transferDocs.filter(isSender).map(({ iban }) => iban));
  const views = ownItems.map((item) => ({
    accountId: item.accountId,
    day: item.day,
    amount: toSignedAmount(item),
    currency: item.currency,
    ...details.get(item.transferId ?? ""),
  }));
  const foreignIbans = learnedIbans.difference(ownIbans);
  return {
    transfers: views,
    accounts: accounts.map((account) => ({
      ...account,
      ibans: account.ibans.filter((iban) => !foreignIbans.has(iban)),
    })),
  };
}

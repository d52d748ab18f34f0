import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { declareCollection } from "#shared/mongo/collection";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import type { ManagedChange } from "../../documents/invoices/repository.ts";
import type { AccountDoc } from "./account.ts";
import type { AllocationDoc, ItemDoc } from "./item.ts";

export const ACCOUNTS = "payer_accounts";
export const ITEMS = "account_items";
export const accounts = declareCollection<AccountDoc>(ACCOUNTS);
export const items = declareCollection<ItemDoc>(ITEMS);
export const allocations = declareCollection<AllocationDoc>("allocations");

/**
 * The part of a transaction that is needed to change payer accounts. Migrations can provide it too, although they have
 * no full transaction object.
 */
export type AccountsTx = Pick<Tx<"billing">, "collection" | "now"> &
  Partial<Pick<Tx<"billing">, "lock">>;

/** Matches invoices with something left to pay. */
export const UNPAID_FILTER = {
  kind: "invoice",
  status: { $in: ["issued", "partly_paid", "overdue"] },
} satisfies Filter<InvoiceDoc>;
export const OPEN_ITEM_FILTER = { open: { $gt: 0 } };

const buildPartialIndex = (field: string) => ({
  key: { [field]: 1 },
  partialFilterExpression: { [field]: { $gt: "" } },
});

export async function ensurePayerIndexes(db: Db): Promise<void> {
  await Promise.all([
    accounts(db).createIndexes([
      { key: { buildingId: 1, ledgers: 1 }, unique: true },
      { key: { buildingId: 1, names: 1 } },
      { key: { buildingId: 1, recordIds: 1 } },
      { key: { buildingId: 1, ibans: 1 } },
      { key: { buildingId: 1, _id: -1 } },
      { key: { payerId: 1, _id: -1 } },
      { key: { unitIds: 1 } },
      buildPartialIndex("rejectedIds"),
    ]),
    items(db).createIndexes([
      { key: { accountId: 1, _id: -1 } },
      { key: { accountId: 1, kind: 1 } },
      { key: { accountId: 1, side: 1 }, partialFilterExpression: OPEN_ITEM_FILTER },
      { key: { buildingId: 1, side: 1 }, partialFilterExpression: OPEN_ITEM_FILTER },
      { key: { buildingId: 1, day: 1 }, partialFilterExpression: { isManual: true } },
      {
        key: { buildingId: 1, way: 1, transferId: 1, day: 1 },
        partialFilterExpression: { isManual: true },
      },
      buildPartialIndex("transferId"),
      buildPartialIndex("paymentId"),
    ]),
    allocations(db).createIndexes([
      { key: { accountId: 1, _id: -1 } },
      { key: { itemId: 1 } },
      { key: { "target.id": 1 } },
    ]),
  ]);
}

/**
 * Loads a payer account for its payer or for a manager of its building.
 * @throws NotFoundError if the account doesn't exist, or the actor may not see it
 */
export async function findAccount(db: Db, id: string, actor: Actor): Promise<AccountDoc> {
  const account = await accounts(db).findOne({ _id: id });
  if (
    account &&
    (account.payerId === actor.userId || isManagerOf(actor, account.buildingId))
  )
    return account;
  throw new NotFoundError("The account");
}

/**
 * Loads a payer account that a manager wants to change, and checks its version against `ifMatch`.
 * @throws NotFoundError unless the actor manages the account's building
 * @throws VersionMismatchError
 */
export async function findManagedAccount(
  tx: AccountsTx,
  { id, actor, ifMatch }: Omit<ManagedChange, "ifMatch"> & Partial<ManagedChange>,
): Promise<AccountDoc> {
  const account = await accounts(tx).findOne({ _id: id });
  if (!account || !isManagerOf(actor, account.buildingId))
    throw new NotFoundError("The account");
  checkVersion(account, ifMatch);
  return account;
}

/**
 * Finds the e-mail address of a payer without a login, by the unit and the name on the invoice, else on their account.
 * Invoices keep no copy of it, so a corrected address counts at once, and an erased one is gone.
 */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { nameKey } from "#shared/text/name-key";
import type { InvoiceDoc } from "../invoices/model.ts";
import { accounts } from "../payers/repository.ts";
import { feeUnits } from "./repository.ts";

type Charged = Pick<InvoiceDoc, "unitId" | "buyer" | "accountId">;
type AddressOf = (invoice: Charged) => string | undefined;
interface Tools {
  db: Db;
  call: Call;
}

export async function addressBook(
  tools: Tools,
  buildingId: string,
  charged: readonly Charged[],
): Promise<AddressOf> {
  const listed = await listedAddresses(tools, buildingId, charged);
  const _id = { $in: charged.flatMap(({ accountId }) => accountId ?? []) };
  const found = await accounts(tools.db)
    .find({ _id }, { projection: { email: 1 } })
    .toArray();
  const emails = new Map(found.map((account) => [account._id, account.email]));
  return (invoice) => listed(invoice) ?? emails.get(invoice.accountId ?? "") ?? undefined;
}

async function listedAddresses(
  { db, call }: Tools,
  buildingId: string,
  charged: readonly Charged[],
): Promise<AddressOf> {
  const unitIds = [...new Set(charged.flatMap(({ unitId }) => unitId ?? []))];
  if (unitIds.length === 0) return () => undefined;
  const [units, { people }] = await Promise.all([
    feeUnits(db)
      .find({ _id: { $in: unitIds } })
      .toArray(),
    call("residency.listedAddresses", { buildingId, unitIds }),
  ]);
  const holders = units.flatMap(({ _id: unitId, holders }) =>
    (holders ?? []).flatMap(({ name, email }) =>
      name && email ? { unitId, name, email } : [],
    ),
  );
  const keyOf = (unitId: string | undefined, name: string): string =>
    `${unitId}/${nameKey(name)}`;
  const books = [holders, people].map((some) =>
    Map.groupBy(some, ({ unitId, name }) => keyOf(unitId, name)),
  );
  return ({ unitId, buyer }) => {
    const found = books.map((book) => book.get(keyOf(unitId, buyer.name))).find(Boolean);
    const [only, other] = new Set(found?.map(({ email }) => email));
    // Of two people with one name, the wrong one might get it.
    return other === undefined ? only : undefined;
  };
}

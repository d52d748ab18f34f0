/**
 * Finds the e-mail address of a payer without a login, by their record or the name on the invoice, else on their account.
 * Invoices keep no copy of it, so a corrected address counts at once, and an erased one is gone.
 */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { nameKey } from "#shared/text/name-key";
import type { InvoiceDoc } from "../invoices/model.ts";
import { accounts } from "../payers/repository.ts";
import { listEntered } from "./entered-holders.ts";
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
  const _id = { $in: charged.flatMap(({ accountId }) => accountId ?? []) };
  const found = await accounts(tools.db)
    .find({ _id }, { projection: { email: 1, recordIds: 1 } })
    .toArray();
  const byId = new Map(found.map((account) => [account._id, account]));
  const listed = await listedAddresses(tools, buildingId, charged);
  return (invoice) => {
    const { email, recordIds = [] } = byId.get(invoice.accountId ?? "") ?? {};
    return listed(invoice, recordIds) ?? email ?? undefined;
  };
}

async function listedAddresses(
  { db, call }: Tools,
  buildingId: string,
  charged: readonly Charged[],
): Promise<(invoice: Charged, recordIds: string[]) => string | undefined> {
  const unitIds = [...new Set(charged.flatMap(({ unitId }) => unitId ?? []))];
  if (unitIds.length === 0) return () => undefined;
  const [units, { people }] = await Promise.all([
    feeUnits(db)
      .find({ _id: { $in: unitIds } })
      .toArray(),
    call("residency.listedAddresses", { buildingId, unitIds }),
  ]);
  const holders = units.flatMap((unit) =>
    (listEntered(unit) ?? []).flatMap(({ recordId, name, email }) =>
      name && email
        ? { unitId: unit._id, ...(recordId && { recordId }), name, email }
        : [],
    ),
  );
  const books = [holders, people].map((some) =>
    Map.groupBy(some, ({ unitId }) => unitId),
  );
  return ({ unitId = "", buyer }, recordIds) => {
    const found = books
      .map((book) => book.get(unitId) ?? [])
      .flatMap((all) => [
        all.filter(({ recordId = "" }) => recordIds.includes(recordId)),
        all.filter(({ name }) => nameKey(name) === nameKey(buyer.name)),
      ])
      .map((some) => [...new Set(some.map(({ email }) => email))]);
    // Of two people with one name, the wrong one might get it.
    return found.find((emails) => emails.length === 1)?.[0];
  };
}

/**
 * Finds the e-mail address of a payer without a user account. It looks among the unit's payers and on the contact list,
 * by the payer's id or name, and then on the payer account. Invoices store no e-mail address, so correcting or erasing
 * an address takes effect immediately.
 */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { nameKey } from "#shared/text/name-key";
import { accounts } from "../../books/payers/repository.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { listEnteredHolders } from "./entered-holders.ts";
import { feeUnits } from "./repository.ts";

type AddressedInvoice = Pick<InvoiceDoc, "unitId" | "buyer" | "accountId">;
type EmailLookup = (invoice: AddressedInvoice) => string | undefined;
interface LookupContext {
  db: Db;
  call: Call;
}

export async function loadEmailLookup(
  context: LookupContext,
  buildingId: string,
  invoices: readonly AddressedInvoice[],
): Promise<EmailLookup> {
  const _id = { $in: invoices.flatMap(({ accountId }) => accountId ?? []) };
  const payerAccounts = await accounts(context.db)
    .find({ _id }, { projection: { email: 1, recordIds: 1 } })
    .toArray();
  const byId = new Map(payerAccounts.map((account) => [account._id, account]));
  const findListedEmail = await loadListedEmails(context, buildingId, invoices);
  return (invoice) => {
    const { email, recordIds = [] } = byId.get(invoice.accountId ?? "") ?? {};
    return findListedEmail(invoice, recordIds) ?? email ?? undefined;
  };
}

async function loadListedEmails(
  { db, call }: LookupContext,
  buildingId: string,
  invoices: readonly AddressedInvoice[],
): Promise<(invoice: AddressedInvoice, recordIds: string[]) => string | undefined> {
  const unitIds = [...new Set(invoices.flatMap(({ unitId }) => unitId ?? []))];
  if (unitIds.length === 0) return () => undefined;
  const [units, { people }] = await Promise.all([
    feeUnits(db)
      .find({ _id: { $in: unitIds } })
      .toArray(),
    call("residency.listedAddresses", { buildingId, unitIds }),
  ]);
  const holders = units.flatMap((unit) =>
    (listEnteredHolders(unit) ?? []).flatMap(({ recordId, name, email }) =>
      name && email
        ? { unitId: unit._id, ...(recordId && { recordId }), name, email }
        : [],
    ),
  );
  const contactsBySource = [holders, people].map((contacts) =>
    Map.groupBy(contacts, ({ unitId }) => unitId),
  );
  return ({ unitId = "", buyer }, recordIds) => {
    const candidates = contactsBySource
      .map((contactsByUnit) => contactsByUnit.get(unitId) ?? [])
      .flatMap((contacts) => [
        contacts.filter(({ recordId = "" }) => recordIds.includes(recordId)),
        contacts.filter(({ name }) => nameKey(name) === nameKey(buyer.name)),
      ])
      .map((contacts) => [...new Set(contacts.map(({ email }) => email))]);
    // A match with several addresses is ignored, because the wrong one of two people with the same name might get the
    // invoice.
    return candidates.find((emails) => emails.length === 1)?.[0];
  };
}

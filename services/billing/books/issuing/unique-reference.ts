/**
 * Keeps payment references unique across all buildings. Two buildings may use the same prefix, and so the same invoice
 * numbers, while sharing one bank account.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import { readOnce } from "../../documents/basics/read-once.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { numberToReference } from "../../documents/invoices/number.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";

const prefixes = declareCollection<PrefixDoc>("prefixes");

/** Lists the buildings that use one prefix for their invoice numbers. `_id` is the prefix. */
interface PrefixDoc {
  _id: string;
  /** The buildings in the order in which they began to use the prefix. */
  buildingIds: string[];
}

/**
 * Returns the building's position among the buildings that use its prefix, starting at 1. Adds the building to the list
 * if it is new.
 */
async function loadOrAssignPrefixPosition(
  tx: Tx<"billing">,
  { _id: id, prefix }: SettingsDoc,
): Promise<number> {
  const doc =
    (await prefixes(tx).findOne({ _id: prefix, buildingIds: id })) ??
    (await prefixes(tx).findOneAndUpdate(
      { _id: prefix },
      { $push: { buildingIds: id } },
      { upsert: true },
    ));
  return (doc as PrefixDoc).buildingIds.indexOf(id) + 1;
}

/**
 * Returns the invoices with payment references that no other building uses. A reference is derived from the invoice
 * number, and several buildings may share a number prefix such as `LIME`. So the second of these buildings puts a 2 in
 * front (`2LIME202617`), and so on. The first building puts a 1 in front only if an earlier release has already used
 * the plain reference.
 */
export async function withUniqueReferences(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  issuedInvoices: readonly InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  const plainReferences = issuedInvoices.flatMap(({ reference }) => reference ?? []);
  if (plainReferences.length === 0) return [...issuedInvoices];
  const position = await readOnce(tx, `prefix/${settings._id}/${settings.prefix}`, () =>
    loadOrAssignPrefixPosition(tx, settings),
  );
  const conflictingInvoices =
    position > 1
      ? issuedInvoices
      : await invoices(tx)
          .find({ reference: { $in: plainReferences } }, { projection: { reference: 1 } })
          .toArray();
  const takenReferences = new Set(conflictingInvoices.map(({ reference }) => reference));
  return issuedInvoices.map((invoice) =>
    invoice.reference !== null && takenReferences.has(invoice.reference)
      ? { ...invoice, reference: numberToReference(`${position}${invoice.number}`) }
      : invoice,
  );
}

/**
 * Keeps references unique in the installation. Buildings may have the same prefix, and so the same invoice numbers, and may
 * share a bank account.
 */
import type { Tx } from "#backbone";
import { declareCollection } from "#shared/mongo/collection";
import type { InvoiceDoc } from "../invoices/model.ts";
import { referenceOfNumber } from "../invoices/number.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";

const prefixes = declareCollection<PrefixDoc>("prefixes");

/** `_id` is the prefix. */
interface PrefixDoc {
  _id: string;
  /** In the order in which they have begun to use it. */
  buildingIds: string[];
}

/** @returns 1 for the first building that uses the prefix */
async function placeOf(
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
 * The first building's references consist of the number alone, unless an earlier release has given that one to another
 * building. All others begin with the building's place, which can't be mistaken for a part of the prefix.
 */
export async function withUniqueReferences(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  issued: readonly InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  const plain = issued.flatMap(({ reference }) => reference ?? []);
  if (plain.length === 0) return [...issued];
  const place = await placeOf(tx, settings);
  const taken =
    place > 1
      ? issued
      : await invoices(tx)
          .find({ reference: { $in: plain } }, { projection: { reference: 1 } })
          .toArray();
  const references = new Set(taken.map(({ reference }) => reference));
  return issued.map((invoice) =>
    invoice.reference !== null && references.has(invoice.reference)
      ? { ...invoice, reference: referenceOfNumber(`${place}${invoice.number}`) }
      : invoice,
  );
}

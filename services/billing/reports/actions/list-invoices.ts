import type { Db, Filter } from "mongodb";
import type { Call } from "#backbone";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { InvoiceDoc } from "../../invoices/model.ts";
import { invoices, visibleInvoices } from "../../invoices/repository.ts";
import { filtersOf } from "../../invoices/search.ts";
import { viewInvoice } from "../../invoices/view.ts";
import { accounts } from "../../payers/repository.ts";

const byName = new Intl.Collator("en", { numeric: true });

/** An invoice that names no unit counts for the first of its payer's units, as it does in a unit's balance. */
async function matchUnit(
  db: Db,
  call: Call,
  unitId: string,
): Promise<Filter<InvoiceDoc>> {
  const payers = await accounts(db).find({ unitIds: unitId }).toArray();
  const several = payers.find(({ unitIds }) => unitIds.length > 1);
  const { units } = several
    ? await call("residency.occupancy", { buildingId: several.buildingId })
    : { units: [{ id: unitId, name: "" }] };
  const inOrder = units.toSorted((a, b) => byName.compare(a.name, b.name));
  const $in = payers.flatMap(({ _id, unitIds }) =>
    inOrder.find(({ id }) => unitIds.includes(id))?.id === unitId ? _id : [],
  );
  if ($in.length === 0) return { unitId };
  return {
    $or: [
      { unitId },
      { accountId: { $in }, unitId: { $exists: false }, kind: "invoice" },
    ],
  };
}

export const listInvoices = implement(
  "billing.listInvoices",
  async ({ params: { unitId, ...params }, actor, store: { db }, call }) => {
    const visible = visibleInvoices(actor, params.buildingId);
    const ofUnit = unitId === undefined ? [] : [await matchUnit(db, call, unitId)];
    const filter = { $and: [visible, ...ofUnit, ...filtersOf(params)] };
    return findPage(invoices(db), filter, params, viewInvoice);
  },
);

import type { Db, Filter } from "mongodb";
import type { Call } from "#backbone";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { accounts } from "../../../books/payers/repository.ts";
import type { InvoiceDoc } from "../../../documents/invoices/model.ts";
import { buildVisibleFilter, invoices } from "../../../documents/invoices/repository.ts";
import { buildSearchFilters } from "../../../documents/invoices/search.ts";
import { viewInvoice } from "../../../documents/invoices/view.ts";

const nameCollator = new Intl.Collator("en", { numeric: true });

/**
 * Builds the filter for a unit's invoices. An invoice that names no unit, such as a reminder fee, is assigned to its
 * payer's unit. If the payer has several units, it is assigned to the alphabetically first one, as in the units'
 * balances.
 */
async function buildUnitFilter(
  db: Db,
  call: Call,
  unitId: string,
): Promise<Filter<InvoiceDoc>> {
  const payers = await accounts(db).find({ unitIds: unitId }).toArray();
  const multiUnitPayer = payers.find(({ unitIds }) => unitIds.length > 1);
  const { units } = multiUnitPayer
    ? await call("residency.occupancy", { buildingId: multiUnitPayer.buildingId })
    : { units: [{ id: unitId, name: "" }] };
  const sortedUnits = units.toSorted((a, b) => nameCollator.compare(a.name, b.name));
  const $in = payers.flatMap(({ _id, unitIds }) =>
    sortedUnits.find(({ id }) => unitIds.includes(id))?.id === unitId ? _id : [],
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
    const visibilityFilter = buildVisibleFilter(actor, params.buildingId);
    const unitFilters =
      unitId === undefined ? [] : [await buildUnitFilter(db, call, unitId)];
    const filter = {
      $and: [visibilityFilter, ...unitFilters, ...buildSearchFilters(params)],
    };
    return findPage(invoices(db), filter, params, viewInvoice);
  },
);

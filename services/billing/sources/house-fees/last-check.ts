/**
 * Finds the fee invoices that may have become wrong since a building's last background check. It compares digests of
 * the data that a check reads, so it also notices changes that another node or release has handled.
 */
import { hash } from "node:crypto";
import type { Db } from "mongodb";
import { declareCollection } from "#shared/mongo/collection";
import { invoices } from "../../documents/invoices/repository.ts";
import { loadNewestRuns, type RunScope } from "./corrections.ts";
import { RELATIONS } from "./unit-payers.ts";
import type { Occupancy } from "./units.ts";

/** A building's last check. `_id` is the building's id. */
interface FeeCheckDoc {
  _id: string;
  /** By a run's id, the digest of its invoices and prices. By a unit's id, the digest of its payers. */
  digests: Record<string, string>;
  wrongUnitIds: string[];
}

export const feeChecks = declareCollection<FeeCheckDoc>("fee_checks");

const digest = (...values: unknown[]): string =>
  hash("sha256", JSON.stringify(values), "base64");

/**
 * Sums up each run's drafts and credited invoices. A run's version changes when it gets invoices, but not when a single
 * draft is issued or discarded, or when an invoice gets a credit note.
 */
async function loadInvoiceSums(db: Db, scopes: readonly RunScope[]) {
  const runId = { $in: scopes.map(({ run }) => run._id) };
  const $or = [
    { runId, status: "draft" },
    { runId, credited: { $gt: 0 } },
  ];
  const sums = await invoices(db)
    .aggregate([
      { $match: { $or } },
      { $group: { _id: "$runId", count: { $sum: 1 }, credited: { $sum: "$credited" } } },
    ])
    .toArray();
  return new Map(sums.map((runSums) => [runSums._id, runSums]));
}

async function computeDigests(
  db: Db,
  scopes: readonly RunScope[],
  { listUnits, payerAccounts }: Occupancy,
): Promise<FeeCheckDoc["digests"]> {
  const sums = await loadInvoiceSums(db, scopes);
  // One unit's share changes the price of all units, so everything but the payers is part of each run's digest.
  const measures = digest(listUnits("owner").map(({ holders, joint, ...unit }) => unit));
  const unitsById = Map.groupBy(RELATIONS.flatMap(listUnits), ({ unitId }) => unitId);
  const accountsByUnit = Map.groupBy(
    payerAccounts.flatMap((account) => account.unitIds.map((id) => ({ id, account }))),
    ({ id }) => id,
  );
  return Object.fromEntries([
    ...scopes.map(({ run: { told, ...run }, plan }) => [
      run._id,
      digest(run, plan, sums.get(run._id), measures),
    ]),
    ...[...unitsById].map(([id, units]) => [id, digest(units, accountsByUnit.get(id))]),
  ]);
}

/**
 * Returns what must be checked: all invoices of the runs that have changed, and in the other runs the invoices of the
 * units whose payers have changed. Units that had wrong invoices are checked with them, so that the check finds all
 * wrong invoices of the building.
 * @returns no scopes if nothing has changed, and the digests to store after the check
 */
export async function findChangedScopes(
  db: Db,
  buildingId: string,
  occupancy: Occupancy,
): Promise<{ scopes: RunScope[]; digests: FeeCheckDoc["digests"] }> {
  const lastCheck = await feeChecks(db).findOne({ _id: buildingId });
  const newestRuns = await loadNewestRuns(db, buildingId);
  const digests = await computeDigests(db, newestRuns, occupancy);
  const hasChanged = (id: string): boolean => digests[id] !== lastCheck?.digests[id];
  if (!Object.keys(digests).some(hasChanged)) return { scopes: [], digests };
  const unitIds = occupancy
    .listUnits("owner")
    .map(({ unitId }) => unitId)
    .filter((id) => hasChanged(id) || lastCheck?.wrongUnitIds.includes(id));
  const scopes = newestRuns.flatMap((scope) => {
    if (hasChanged(scope.run._id)) return scope;
    return unitIds.length > 0 ? { ...scope, unitIds } : [];
  });
  return { scopes, digests };
}

/**
 * Computes the new and changed units and contacts for an import. A dry run reports the same plan that a real import
 * carries out. A row with an error is skipped as a whole, and an import never deletes a unit or a person.
 */

import type { FieldError } from "#backbone/basics";
import type { PhoneParser } from "#shared/formats/phone";
import { createFinding } from "#shared/tables/findings";
import type { UnitDoc } from "../model.ts";
import type { Changes } from "./change-tracker.ts";
import type { ContactOptions } from "./list-contacts.ts";
import type { BuildingState } from "./list-known.ts";
import { type PeoplePlan, PeoplePlanner } from "./list-people.ts";
import { type Column, formatCellPath, type ImportRow, readPerson } from "./list-rows.ts";
import { computeShareFactor, reconcileShareFactor } from "./list-shares.ts";
import { type UnitOptions, UnitResolver } from "./list-unit-names.ts";
import { readUnitValues } from "./list-unit-values.ts";
import { UnitPlanner } from "./list-units.ts";

export interface PlanOptions extends ContactOptions, UnitOptions {
  required: readonly Column[];
  readPhone: PhoneParser;
  /**
   * If true, the valid rows are imported even if others are invalid. Otherwise one invalid row rejects the whole
   * import.
   */
  partial: boolean;
  /** The factor by which the shares are multiplied. If absent, it is derived from their decimal places. */
  shareFactor?: number | undefined;
}
export interface ListPlan extends PeoplePlan {
  units: Changes<UnitDoc>;
  areas: { unitId: string; area: number }[];
  shareFactor: number;
  faults: FieldError[];
}

/**
 * Plans the import of the rows. Shares are stored as whole numbers, multiplied by a factor such as 100. If the rows
 * change only some units' shares and the other units use a larger factor, the import is planned again with that factor.
 * @throws InvalidInputError if it is unclear which factor is meant
 */
export function planList(
  rows: readonly ImportRow[],
  building: BuildingState,
  options: PlanOptions,
): ListPlan {
  const fileFactor = options.shareFactor ?? computeShareFactor(rows);
  const units = new UnitPlanner(building.units, options, fileFactor);
  const plan = planRows(units, rows, building, options);
  const isRejected = plan.faults.length > 0 && !options.partial;
  if (options.shareFactor || isRejected || !units.changesShares) return plan;
  const factor = reconcileShareFactor(units.listUnitsKeepingShare(), fileFactor);
  return factor === fileFactor
    ? plan
    : planRows(new UnitPlanner(building.units, options, factor), rows, building, options);
}

function readUnit(row: ImportRow, resolver: UnitResolver, units: UnitPlanner) {
  const unit = row.faults?.unit ?? resolver.resolve(row);
  const earlierValues = "_id" in unit ? units.valuesByUnit.get(unit._id) : {};
  const { values, faults } = readUnitValues(row, units.shareFactor, earlierValues);
  return "_id" in unit
    ? { unit, values, faults }
    : { values, faults: [{ path: formatCellPath(row, "unit"), ...unit }, ...faults] };
}

function planRows(
  units: UnitPlanner,
  rows: readonly ImportRow[],
  building: BuildingState,
  options: PlanOptions,
): ListPlan {
  const people = new PeoplePlanner(building, options);
  const resolver = new UnitResolver(rows, building, options);
  const errors: FieldError[] = [];
  for (const row of rows) {
    const { unit, values, faults: unitErrors } = readUnit(row, resolver, units);
    const { person, faults: personErrors } = readPerson(row, options);
    const rowErrors = [...personErrors, ...unitErrors];
    if (
      !person.email &&
      !person.name &&
      Object.keys(person).length > 0 &&
      rowErrors.length === 0
    )
      rowErrors.push({
        path: formatCellPath(row, "name"),
        ...createFinding("NAME_MISSING", "is required without an e-mail address"),
      });
    errors.push(...rowErrors);
    if (rowErrors.length > 0 || !unit) continue;
    if (!units.has(unit)) resolver.add(row, unit);
    units.put(unit, values);
    if (Object.keys(person).length > 0) people.put(row, unit, person);
  }
  const peoplePlan = people.finish();
  return {
    ...peoplePlan,
    questions: [...resolver.questions.values(), ...peoplePlan.questions],
    units: units.changes(),
    areas: units.areas(),
    shareFactor: units.shareFactor,
    faults: errors,
  };
}

/**
 * Computes the new and changed units and contacts for an import. A dry run reports the same plan that a real import
 * carries out. A row with an error is skipped as a whole, and an import never deletes a unit or a person.
 */

import { type FieldError, normalizeLine } from "#backbone/basics";
import type { PhoneParser } from "#shared/formats/phone";
import type { CellResult } from "#shared/tables/columns";
import { createFinding, type Finding, findTextProblem } from "#shared/tables/findings";
import { readFloor } from "#shared/tables/floors";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";
import { MAX_STAIRCASE_LENGTH } from "../schemas.ts";
import { changeShare } from "../units/history.ts";
import { UnitsByName } from "../units/units-by-name.ts";
import { type Changes, ChangeTracker, diffFields } from "./change-tracker.ts";
import type { ContactOptions } from "./list-contacts.ts";
import type { BuildingState } from "./list-known.ts";
import { type PeoplePlan, PeoplePlanner } from "./list-people.ts";
import {
  type Column,
  formatCellPath,
  getCellText,
  type ImportRow,
  readLine,
  readPerson,
} from "./list-rows.ts";
import {
  computeShareFactor,
  readArea,
  readShare,
  reconcileShareFactor,
} from "./list-shares.ts";

export interface PlanOptions extends ContactOptions {
  required: readonly Column[];
  readPhone: PhoneParser;
  /** If true, units that don't exist yet are created. Otherwise an unknown unit is an error. */
  addsUnits: boolean;
  /**
   * If true, the valid rows are imported even if others are invalid. Otherwise one invalid row rejects the whole
   * import.
   */
  partial: boolean;
  /** The factor by which the shares are multiplied. If absent, it is derived from their decimal places. */
  shareFactor?: number | undefined;
  /** The first day from which new units and changed shares count for the fees. */
  validFrom?: string | undefined;
}
export interface ListPlan extends PeoplePlan {
  units: Changes<UnitDoc>;
  areas: { unitId: string; area: number }[];
  shareFactor: number;
  faults: FieldError[];
}

const MAX_UNIT_NAME_LENGTH = 120;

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
  const units = new UnitPlanner(building, options, fileFactor);
  const plan = planRows(units, rows, building, options);
  const isRejected = plan.faults.length > 0 && !options.partial;
  if (options.shareFactor || isRejected || !units.changesShares) return plan;
  const factor = reconcileShareFactor(units.listUnitsKeepingShare(), fileFactor);
  return factor === fileFactor
    ? plan
    : planRows(new UnitPlanner(building, options, factor), rows, building, options);
}

function planRows(
  units: UnitPlanner,
  rows: readonly ImportRow[],
  building: BuildingState,
  options: PlanOptions,
): ListPlan {
  const people = new PeoplePlanner(building, options);
  const errors: FieldError[] = [];
  for (const row of rows) {
    const { read: parsedUnit, faults: unitErrors } = units.read(row);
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
    if (rowErrors.length > 0 || !parsedUnit) continue;
    const unit = units.put(parsedUnit);
    if (Object.keys(person).length > 0) people.put(row, unit, person);
  }
  return {
    ...people.finish(),
    units: units.changes(),
    areas: units.areas(),
    shareFactor: units.shareFactor,
    faults: errors,
  };
}

type UnitValues = Partial<{
  floor: number;
  share: number;
  area: number;
  staircase: string;
}>;
/** A new or existing unit, together with the values that one row gives for it. */
interface ParsedUnit {
  unit: UnitDoc;
  values: UnitValues;
}

/** Returns the parsed value, or an error if an earlier row gave the same unit a different value. */
function checkConsistent<T>(
  parsed: CellResult<T>,
  earlierValue: T | undefined,
): CellResult<T> {
  return "value" in parsed && (earlierValue ?? parsed.value) !== parsed.value
    ? { fault: createFinding("VALUE_CONFLICT", "differs from an earlier row") }
    : parsed;
}

class UnitPlanner {
  readonly shareFactor: number;
  changesShares = false;
  readonly #building: BuildingState;
  readonly #options: PlanOptions;
  readonly #tracker: ChangeTracker<UnitDoc>;
  readonly #byName: UnitsByName;
  /** The values that earlier rows gave for each unit. A later row that contradicts them is invalid. */
  readonly #valuesByUnit = new Map<string, UnitValues>();
  constructor(building: BuildingState, options: PlanOptions, shareFactor: number) {
    this.shareFactor = shareFactor;
    this.#building = building;
    this.#options = options;
    this.#tracker = new ChangeTracker(building.units);
    this.#byName = new UnitsByName(building.units);
  }

  read(row: ImportRow): { read?: ParsedUnit; faults: FieldError[] } {
    const errors: FieldError[] = [];
    const values: UnitValues = {};
    const unit = row.faults?.unit ?? this.#resolveUnit(row);
    if ("message" in unit) errors.push({ path: formatCellPath(row, "unit"), ...unit });
    const earlierValues =
      "message" in unit ? undefined : this.#valuesByUnit.get(unit._id);
    for (const column of ["floor", "share", "area", "staircase"] as const) {
      const cell = this.#readCell(row, column);
      if (!cell) continue;
      const parsed = checkConsistent(cell, earlierValues?.[column]);
      if ("fault" in parsed)
        errors.push({ path: formatCellPath(row, column), ...parsed.fault });
      else if ("value" in parsed) Object.assign(values, { [column]: parsed.value });
    }
    return "message" in unit || errors.length > 0
      ? { faults: errors }
      : { read: { unit, values }, faults: errors };
  }

  put({ unit, values }: ParsedUnit): UnitDoc {
    const isExisting = this.#tracker.isStored(unit._id);
    if (!this.#tracker.get(unit._id)) this.#byName.add(unit);
    this.#valuesByUnit.set(unit._id, { ...this.#valuesByUnit.get(unit._id), ...values });
    const { area: _, share, ...otherValues } = values;
    const { validFrom, now } = this.#options;
    const shares = isExisting
      ? changeShare(unit, share, validFrom, now)
      : share && { share };
    const changedFields = diffFields<UnitDoc>(unit, { ...otherValues, ...shares });
    const next: UnitDoc = {
      ...unit,
      ...changedFields,
      ...(isExisting && { version: unit.version + 1, updatedAt: this.#options.now }),
    };
    if (changedFields?.share) {
      this.changesShares = true;
      if (this.shareFactor > 1) next.shareFactor = this.shareFactor;
      else delete next.shareFactor;
    }
    this.#tracker.set(changedFields ? next : unit);
    return unit;
  }

  changes = (): Changes<UnitDoc> => this.#tracker.changes();

  areas = (): ListPlan["areas"] =>
    [...this.#valuesByUnit].flatMap(([unitId, { area }]) =>
      area ? { unitId, area } : [],
    );

  /** Returns the active units that have a share, and for which the rows give no share. */
  listUnitsKeepingShare = (): UnitDoc[] =>
    this.#building.units.filter(
      ({ _id, share, retiredAt }) =>
        share && !retiredAt && !this.#valuesByUnit.get(_id)?.share,
    );

  /** Parses one of the row's cells about the unit. Returns undefined if the cell is blank. */
  #readCell(
    row: ImportRow,
    column: keyof UnitValues,
  ): CellResult<number | string> | undefined {
    const [text, fault] = [getCellText(row, column), row.faults?.[column]];
    if (fault) return { fault };
    if (text === "") return undefined;
    if (column === "area") return readArea(text);
    if (column === "staircase") return readLine(text, MAX_STAIRCASE_LENGTH);
    return column === "floor" ? readFloor(text) : readShare(text, this.shareFactor);
  }

  /** Returns the existing or new unit that the row names, or an error if the name is invalid, unknown or ambiguous. */
  #resolveUnit(row: ImportRow): UnitDoc | Finding {
    const name = normalizeLine(getCellText(row, "unit"));
    const match = this.#byName.find(name);
    if ("_id" in match) return this.#tracker.get(match._id) ?? match;
    if (!this.#options.addsUnits || !this.#byName.isNameAvailable(name)) return match;
    if (name.length > MAX_UNIT_NAME_LENGTH)
      return createFinding(
        "TEXT_TOO_LONG",
        `has more than ${MAX_UNIT_NAME_LENGTH} characters`,
        {
          max: MAX_UNIT_NAME_LENGTH,
        },
      );
    return findTextProblem(name) ?? this.#buildUnit(name);
  }

  #buildUnit(name: string): UnitDoc {
    const { now, newId, validFrom } = this.#options;
    const baseFields = { _id: newId(), version: 1, createdAt: now, updatedAt: now };
    const { buildingId } = this.#building;
    return {
      ...baseFields,
      buildingId,
      name,
      nameKey: unitKey(name),
      floor: null,
      share: null,
      ...(validFrom && { firstDay: validFrom }),
    };
  }
}

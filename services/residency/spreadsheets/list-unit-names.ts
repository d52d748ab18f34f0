/** Decides which stored or new unit each row of an import is about, and names the new units. */
import { type FieldError, normalizeLine } from "#backbone/basics";
import {
  CELL_IS_DATE,
  CELL_IS_NUMBER,
  createFinding,
  type Finding,
} from "#shared/tables/findings";
import {
  explainDoubt,
  type NamedUnit,
  toUnitKeys,
  UnitMatcher,
} from "#shared/tables/unit-matcher";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";
import { UnitsByName } from "../units/units-by-name.ts";
import type { BuildingState } from "./list-known.ts";
import { formatCellPath, getCellText, type ImportRow, readLine } from "./list-rows.ts";

export interface UnitOptions {
  now: Date;
  newId: () => string;
  /** If true, units that don't exist yet are created. Otherwise an unknown unit is an error. */
  addsUnits: boolean;
  /** The answer to `UNIT_MAY_EXIST`: whether such rows are about the stored units, or about new ones. */
  isSameUnit?: boolean | undefined;
  /** The first day from which new units and changed shares count for the fees. */
  validFrom?: string | undefined;
}

const MAX_UNIT_NAME_LENGTH = 120;
const MONTH = "(j[aä]n|feb|m[aä]r|mrz|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])";
/** Matches what spreadsheet programs make of a name such as `2/1` in a CSV file: `02. Jan` or `1-Feb`. */
const DATE_PATTERN = new RegExp(`^\\d\\d?[.-] ?${MONTH}([ -]\\d\\d)?$`, "i");
/** Matches dates that can also be real names, such as `Mai` or `02.01.27`. */
const DOUBTFUL_DATE_PATTERN = new RegExp(
  `^${MONTH}([ -]\\d\\d)?$|^\\d\\d\\.\\d\\d\\.(20)?\\d\\d$|^\\d\\d?/\\d\\d?/20\\d\\d$`,
  "i",
);
/** Matches what they make of a name such as `1E0` or `1E-1`: `1E+00` or `1,00E-01`. */
const EXPONENT_PATTERN = /^\d(E\+|[.,]\d+E[+-])\d\d+$/i;

const toNamedUnit = (row: ImportRow): NamedUnit => ({
  name: normalizeLine(getCellText(row, "unit")),
  staircase: normalizeLine(getCellText(row, "staircase")),
});

/** Units from earlier releases may have the same normalised name, and the exact spelling then decides. */
function pickBySpelling(units: UnitDoc[], { name }: NamedUnit): UnitDoc | Finding {
  const [unit, second] =
    units.length > 1 ? units.filter((other) => other.name === name) : units;
  return unit && !second
    ? unit
    : createFinding(
        "UNIT_AMBIGUOUS",
        "is the name of several units in this building; rename one",
      );
}

export class UnitResolver {
  /** The rows that may be about a stored unit or a new one. They are planned as new until the manager has answered. */
  readonly questions = new Map<string, FieldError>();
  readonly #buildingId: string;
  readonly #options: UnitOptions;
  readonly #matcher: UnitMatcher<UnitDoc>;
  readonly #byName: UnitsByName;
  readonly #addedByPlace = new Map<string, UnitDoc>();
  readonly #qualifiesNames: boolean;

  constructor(rows: readonly ImportRow[], building: BuildingState, options: UnitOptions) {
    const namedUnits = rows.map(toNamedUnit).filter(({ name }) => name);
    const activeUnits = building.units.filter(({ retiredAt }) => !retiredAt);
    this.#buildingId = building.buildingId;
    this.#options = options;
    this.#matcher = new UnitMatcher(activeUnits, namedUnits);
    this.#byName = new UnitsByName(building.units);
    this.#qualifiesNames =
      this.#matcher.repeatsNumbers ||
      (!options.isSameUnit &&
        namedUnits.some((unit) => this.#matcher.match(unit).isDoubtful));
  }

  /** Returns the stored or new unit that the row names, or an error if the name is invalid, unknown or ambiguous. */
  resolve(row: ImportRow): UnitDoc | Finding {
    const { addsUnits, isSameUnit } = this.#options;
    const namedUnit = toNamedUnit(row);
    const { units, isDoubtful, fault } = this.#matcher.match(namedUnit);
    if (fault) return fault;
    const [stored] = units;
    if (stored && (!isDoubtful || isSameUnit)) return pickBySpelling(units, namedUnit);
    if (stored && !addsUnits) return explainDoubt(stored);
    if (
      DATE_PATTERN.test(namedUnit.name) ||
      (this.#matcher.repeatsNumbers && DOUBTFUL_DATE_PATTERN.test(namedUnit.name))
    )
      return CELL_IS_DATE;
    if (EXPONENT_PATTERN.test(namedUnit.name)) return CELL_IS_NUMBER;
    const name = this.#qualifiesNames ? this.#matcher.qualify(namedUnit) : namedUnit.name;
    if (stored && isSameUnit === undefined) this.#ask(row, stored, name);
    return this.#addedByPlace.get(toUnitKeys(namedUnit).place) ?? this.#findOrBuild(name);
  }

  /** Call it when a row has added a unit, so that later rows find it. */
  add(row: ImportRow, unit: UnitDoc): void {
    const { staircase, place } = toUnitKeys(toNamedUnit(row));
    this.#byName.add(unit);
    if (staircase) this.#addedByPlace.set(place, unit);
  }

  #ask(row: ImportRow, { name: unit, staircase }: UnitDoc, newName: string): void {
    this.questions.getOrInsert(newName, {
      path: formatCellPath(row, "unit"),
      ...createFinding(
        "UNIT_MAY_EXIST",
        `may be the stored unit ${unit} or the new unit ${newName}; send isSameUnit=true or false`,
        { unit, staircase: staircase ?? "", hasStaircase: !!staircase, newName },
      ),
    });
  }

  #findOrBuild(name: string): UnitDoc | Finding {
    const { addsUnits, now, newId, validFrom } = this.#options;
    const unit = this.#byName.find(name);
    if ("_id" in unit || !addsUnits || !this.#byName.isNameAvailable(name)) return unit;
    const checkedName = readLine(name, MAX_UNIT_NAME_LENGTH);
    if ("fault" in checkedName) return checkedName.fault;
    return {
      _id: newId(),
      version: 1,
      createdAt: now,
      updatedAt: now,
      buildingId: this.#buildingId,
      name,
      nameKey: unitKey(name),
      floor: null,
      share: null,
      ...(validFrom && { firstDay: validFrom }),
    };
  }
}

/** An in-memory index that finds a building's units by name, whatever case and spacing people use. */

import { normalizeLine } from "#backbone/basics";
import { createFinding, explainRemovedUnit, type Finding } from "#shared/tables/findings";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";
import { findLastDay } from "./days.ts";

const toNumberKey = (key: string): string =>
  key.replace(/^0+(?=\d)/, "").replace(/^(\d+)[.,]0+$/, "$1");

export class UnitsByName {
  readonly #byKey = new Map<string, UnitDoc[]>();
  /**
   * The units, keyed by their name without leading zeros and without a trailing `.0`. Spreadsheet programs alter
   * numeric names in this way, such as `007` to `7`.
   */
  readonly #byNumberKey = new Map<string, UnitDoc[]>();
  readonly #retiredByKey: Map<string, UnitDoc[]>;
  constructor(units: readonly UnitDoc[]) {
    const retiredUnits = units.filter(({ retiredAt }) => retiredAt);
    this.#retiredByKey = Map.groupBy(retiredUnits, ({ name }) => unitKey(name));
    for (const unit of units) if (!unit.retiredAt) this.add(unit);
  }

  add(unit: UnitDoc): void {
    const key = unitKey(unit.name);
    for (const [map, mapKey] of [
      [this.#byKey, key] as const,
      [this.#byNumberKey, toNumberKey(key)] as const,
    ])
      map.set(mapKey, [...(map.get(mapKey) ?? []), unit]);
  }

  /**
   * Returns true if no active unit has this name. Names such as `007` and `7` count as equal here, because spreadsheet
   * programs convert one into the other.
   */
  isNameAvailable(name: string): boolean {
    return !this.#byNumberKey.has(toNumberKey(unitKey(name)));
  }

  /**
   * Returns the unit with this name, or an error if there is none or several. Units from earlier releases may have the
   * same normalised name, and the exact spelling then decides.
   */
  find(name: string): UnitDoc | Finding {
    const key = unitKey(name);
    const sameKeyUnits = this.#byKey.get(key) ?? [];
    const normalizedName = normalizeLine(name);
    const exactMatches =
      sameKeyUnits.length > 1
        ? sameKeyUnits.filter((unit) => unit.name === normalizedName)
        : [];
    const [unit, secondMatch] = exactMatches.length === 1 ? exactMatches : sameKeyUnits;
    if (!unit) return this.#explainUnknown(key);
    return secondMatch
      ? createFinding(
          "UNIT_AMBIGUOUS",
          "is the name of several units in this building; rename one",
        )
      : unit;
  }

  /**
   * Builds the error for an unknown unit name. If the name is `7` and the building has a unit `007`, the error suggests
   * that unit, because spreadsheet programs drop leading zeros. The unit is not chosen automatically, because `7` may
   * be meant as another unit.
   */
  #explainUnknown(key: string): Finding {
    const retiredUnits = this.#retiredByKey.get(key);
    if (retiredUnits) return explainRemovedUnit(retiredUnits.map(findLastDay));
    const message = "is not a unit of this building";
    const [suggestion, ...otherMatches] = this.#byNumberKey.get(toNumberKey(key)) ?? [];
    return suggestion && otherMatches.length === 0
      ? createFinding("UNIT_MISSPELLED", `${message}; did you mean ${suggestion.name}?`, {
          unit: suggestion.name,
        })
      : createFinding("UNIT_UNKNOWN", message);
  }
}

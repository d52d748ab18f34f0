/** An in-memory index that finds a building's units by name, whatever case and spacing people use. */

import { createFinding, explainRemovedUnit, type Finding } from "#shared/tables/findings";
import { toNumberKey } from "#shared/tables/unit-matcher";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";
import { findLastDay } from "./days.ts";

export class UnitsByName {
  readonly #byKey = new Map<string, UnitDoc>();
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
    this.#byKey.set(key, unit);
    this.#byNumberKey.getOrInsert(toNumberKey(key), []).push(unit);
  }

  /**
   * Returns true if no active unit has this name. Names such as `007` and `7` count as equal here, because spreadsheet
   * programs convert one into the other.
   */
  isNameAvailable(name: string): boolean {
    return !this.#byNumberKey.has(toNumberKey(unitKey(name)));
  }

  find(name: string): UnitDoc | Finding {
    const key = unitKey(name);
    return this.#byKey.get(key) ?? this.#explainUnknown(key);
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

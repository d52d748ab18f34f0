/** Finds the units of a building by the names that people write. */

import { tidyLine } from "#backbone/basics";
import { explainRemovedUnit, type Finding, finding } from "#shared/tables/findings";
import { unitKey } from "#shared/text/name-key";
import type { UnitDoc } from "../model.ts";
import { findLastDay } from "./days.ts";

const bare = (key: string): string =>
  key.replace(/^0+(?=\d)/, "").replace(/^(\d+)[.,]0+$/, "$1");

export class UnitsByName {
  readonly #byKey = new Map<string, UnitDoc[]>();
  /** Names without leading zeros, and without the `.0` of a number. */
  readonly #byBareKey = new Map<string, UnitDoc[]>();
  readonly #removed: Map<string, UnitDoc[]>;
  constructor(units: readonly UnitDoc[]) {
    const removed = units.filter(({ retiredAt }) => retiredAt);
    this.#removed = Map.groupBy(removed, ({ name }) => unitKey(name));
    for (const unit of units) if (!unit.retiredAt) this.add(unit);
  }

  add(unit: UnitDoc): void {
    const key = unitKey(unit.name);
    for (const [map, at] of [
      [this.#byKey, key] as const,
      [this.#byBareKey, bare(key)] as const,
    ])
      map.set(at, [...(map.get(at) ?? []), unit]);
  }

  /** No unit has this name, or the form into which a spreadsheet program may convert it. */
  isFree(name: string): boolean {
    return !this.#byBareKey.has(bare(unitKey(name)));
  }

  /** Returns the unit, or the error in the name. Older units may share a key; then the exact spelling decides. */
  find(name: string): UnitDoc | Finding {
    const key = unitKey(name);
    const alike = this.#byKey.get(key) ?? [];
    const tidy = tidyLine(name);
    const written = alike.length > 1 ? alike.filter((unit) => unit.name === tidy) : [];
    const [unit, twin] = written.length === 1 ? written : alike;
    if (!unit) return this.#explainUnknown(key);
    return twin
      ? finding(
          "UNIT_AMBIGUOUS",
          "is the name of several units in this building; rename one",
        )
      : unit;
  }

  /**
   * Spreadsheet programs convert `007` to a number. The error suggests the unit instead of assuming it, because a flat
   * 7 may exist one day.
   */
  #explainUnknown(key: string): Finding {
    const removed = this.#removed.get(key);
    if (removed) return explainRemovedUnit(removed.map(findLastDay));
    const message = "is not a unit of this building";
    const [only, ...others] = this.#byBareKey.get(bare(key)) ?? [];
    return only && others.length === 0
      ? finding("UNIT_MISSPELLED", `${message}; did you mean ${only.name}?`, {
          unit: only.name,
        })
      : finding("UNIT_UNKNOWN", message);
  }
}

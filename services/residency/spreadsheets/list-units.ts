/** Collects the changes that the rows of an import make to the building's units. */
import type { UnitDoc } from "../model.ts";
import { changeShare } from "../units/history.ts";
import { type Changes, ChangeTracker, diffFields } from "./change-tracker.ts";
import type { UnitOptions } from "./list-unit-names.ts";
import type { UnitValues } from "./list-unit-values.ts";

export class UnitPlanner {
  readonly shareFactor: number;
  /** The values that the rows have given for each unit so far, by its id. */
  readonly valuesByUnit = new Map<string, UnitValues>();
  changesShares = false;
  readonly #storedUnits: readonly UnitDoc[];
  readonly #options: UnitOptions;
  readonly #tracker: ChangeTracker<UnitDoc>;

  constructor(units: readonly UnitDoc[], options: UnitOptions, shareFactor: number) {
    this.shareFactor = shareFactor;
    this.#storedUnits = units;
    this.#options = options;
    this.#tracker = new ChangeTracker(units);
  }

  has = ({ _id }: UnitDoc): boolean => this.#tracker.get(_id) !== undefined;

  put(namedUnit: UnitDoc, values: UnitValues): void {
    const { _id } = namedUnit;
    const unit = this.#tracker.get(_id) ?? namedUnit;
    const isExisting = this.#tracker.isStored(_id);
    this.valuesByUnit.set(_id, { ...this.valuesByUnit.get(_id), ...values });
    const { area: _, share, ...otherValues } = values;
    const { validFrom, now } = this.#options;
    const shares = isExisting
      ? changeShare(unit, share, validFrom, now)
      : share && { share };
    const changedFields = diffFields<UnitDoc>(unit, { ...otherValues, ...shares });
    const next: UnitDoc = {
      ...unit,
      ...changedFields,
      ...(isExisting && { version: unit.version + 1, updatedAt: now }),
    };
    if (changedFields?.share) {
      this.changesShares = true;
      if (this.shareFactor > 1) next.shareFactor = this.shareFactor;
      else delete next.shareFactor;
    }
    this.#tracker.set(changedFields ? next : unit);
  }

  changes = (): Changes<UnitDoc> => this.#tracker.changes();

  areas = (): { unitId: string; area: number }[] =>
    [...this.valuesByUnit].flatMap(([unitId, { area }]) =>
      area ? { unitId, area } : [],
    );

  /** Returns the active units that have a share, and for which the rows give no share. */
  listUnitsKeepingShare = (): UnitDoc[] =>
    this.#storedUnits.filter(
      ({ _id, share, retiredAt }) =>
        share && !retiredAt && !this.valuesByUnit.get(_id)?.share,
    );
}

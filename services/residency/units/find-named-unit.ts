/**
 * Finds the unit whose name a newcomer has typed. It never suggests other units' names, because some of those contain
 * the names of residents.
 */
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { unitKey } from "#shared/text/name-key";
import { FINDABLE_FILTER } from "../buildings/search-buildings.ts";
import { ProofMissingError, UnitNameUnknownError } from "../errors.ts";
import type { UnitDoc } from "../model.ts";
import { buildings, units } from "../repository.ts";

/** Matches a prefix such as "Flat" before a unit's number, so that `Whg. 12`, `кв. 12` and `#12` all find the unit 12. */
const UNIT_PREFIX_PATTERN =
  /^(?:flat|apartment|apt|unit|no|nr|wohnung|whg|wohneinheit|we|квартира|кв|помешкання|№|#)[\s.:]*(?=\p{L}?\d)/u;
/**
 * Normalises a unit's name so that `a1`, `A 1` and `A-1` are equal. A separator between digits is kept, so `1-12` and
 * `11-2` stay different.
 */
const toLooseKey = (name: string): string =>
  unitKey(name)
    .replace(UNIT_PREFIX_PATTERN, "")
    .replace(/[^\p{L}\p{N}]+/gu, (separator, offset: number, text: string) =>
      /\d/.test(text.charAt(offset - 1)) &&
      /\d/.test(text.charAt(offset + separator.length))
        ? "-"
        : "",
    );

/** Matches the words around a staircase that comes before the unit's number, as in `Stiege 2 Top 1` for `2/1`. */
const STAIRCASE_PATTERN =
  /^(?:stiege|stg|staircase|entrance|aufgang|eingang|під'їзд)[. ]*(\d+|\p{L})[ ,/]*(?:top|tür|flat|apt|wohnung|whg|квартира|кв)[. ]*/u;
const toPlaceKey = (name: string): string =>
  toLooseKey(unitKey(name).replace(STAIRCASE_PATTERN, "$1/"));

/**
 * Returns the unit with this name, trying a strict comparison first and then looser ones. Returns undefined if no unit
 * or several units match.
 */
export function matchUnitByName<U extends Pick<UnitDoc, "name">>(
  units: readonly U[],
  name: string,
): U | undefined {
  for (const toKey of [unitKey, toLooseKey, toPlaceKey]) {
    const [unit, secondMatch] = units.filter(
      (candidate) => toKey(candidate.name) === toKey(name),
    );
    if (unit && !secondMatch) return unit;
  }
  return undefined;
}

/**
 * Loads the active unit with this name, in a building that newcomers can find.
 * @throws ProofMissingError if the building or the name is missing
 * @throws NotFoundError, UnitNameUnknownError
 */
export async function findUnitByName(
  db: Db,
  buildingId: string | undefined,
  name: string | undefined,
): Promise<UnitDoc> {
  if (buildingId === undefined || name === undefined) throw new ProofMissingError();
  const building = await buildings(db).findOne({
    $and: [{ _id: buildingId }, FINDABLE_FILTER],
  });
  if (!building) throw new NotFoundError("The building");
  const activeUnits = await units(db).find({ buildingId, retiredAt: null }).toArray();
  const unit = matchUnitByName(activeUnits, name);
  if (!unit) throw new UnitNameUnknownError(building.contact ?? null);
  return unit;
}

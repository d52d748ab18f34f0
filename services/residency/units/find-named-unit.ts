/** Finds the flat that a newcomer names. Other names are not revealed, because some contain those of residents. */
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { unitKey } from "#shared/text/name-key";
import { OPEN } from "../buildings/find-building.ts";
import { ProofMissingError, UnitNameUnknownError } from "../errors.ts";
import type { UnitDoc } from "../model.ts";
import { buildings, units } from "../repository.ts";

/** `Whg. 12`, `кв. 12` and `#12` mean 12. */
const LABEL =
  /^(?:flat|apartment|apt|unit|no|nr|wohnung|whg|wohneinheit|we|квартира|кв|помешкання|№|#)[\s.:]*(?=\p{L}?\d)/u;
/** `a1`, `A 1` and `A-1` are equal; `1-12` and `11-2` are not. */
const looseKey = (name: string): string =>
  unitKey(name)
    .replace(LABEL, "")
    .replace(/[^\p{L}\p{N}]+/gu, (between, at: number, all: string) =>
      /\d/.test(all.charAt(at - 1)) && /\d/.test(all.charAt(at + between.length))
        ? "-"
        : "",
    );

/** undefined: there is none, or there are several. */
export function unitCalled<U extends Pick<UnitDoc, "name">>(
  units: readonly U[],
  name: string,
): U | undefined {
  for (const key of [unitKey, looseKey]) {
    const [unit, twin] = units.filter((one) => key(one.name) === key(name));
    if (unit && !twin) return unit;
  }
  return undefined;
}

/** @throws ProofMissingError, NotFoundError, UnitNameUnknownError */
export async function findUnitNamed(
  db: Db,
  buildingId: string | undefined,
  name: string | undefined,
): Promise<UnitDoc> {
  if (buildingId === undefined || name === undefined) throw new ProofMissingError();
  const building = await buildings(db).findOne({ $and: [{ _id: buildingId }, OPEN] });
  if (!building) throw new NotFoundError("The building");
  const all = await units(db).find({ buildingId, retiredAt: null }).toArray();
  const unit = unitCalled(all, name);
  if (!unit) throw new UnitNameUnknownError(building.contact ?? null);
  return unit;
}

/** Tests matching the flat name that a new resident types to a unit. */
import { describe, expect, it } from "@jest/globals";
import { matchUnitByName } from "../../../services/residency/units/find-named-unit.ts";

const units = ["A 1", "A 10", "12", "1-12", "11-2", "EG links", "C-3", "C 3"].map(
  (name) => ({
    name,
  }),
);

describe("matching a typed flat name", () => {
  it.each([
    ["a1", "A 1"],
    ["A-10", "A 10"],
    ["Whg. 12", "12"],
    ["Apt. A1", "A 1"],
    ["кв. 12", "12"],
    ["№12", "12"],
    ["Apartment 1 - 12", "1-12"],
    ["eg  LINKS", "EG links"],
    ["c3", "C 3"],
    ["Stiege 1 Top 12", "1-12"],
    ["Stg. 11/Tür 2", "11-2"],
    ["Entrance A, flat 10", "A 10"],
  ])('"%s" matches the unit "%s"', (written, name) =>
    expect(matchUnitByName(units, written)?.name).toBe(name),
  );

  it.each(["112", "1", "A", "links", "Stiege 1 Top 2", "Stiege 12", "Top 1 Stiege 12"])(
    '"%s" matches no unit, because it is unknown or ambiguous',
    (written) => expect(matchUnitByName(units, written)).toBeUndefined(),
  );
});

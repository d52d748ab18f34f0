/**
 * Tests importing a resident list with decimal shares, shared e-mail addresses, and people who already have an account.
 */
import { describe, expect, it } from "@jest/globals";
import { buildJoinRequest } from "../../../services/residency/model.ts";
import type { JoinedResident } from "../../../services/residency/spreadsheets/list-stays.ts";
import {
  contact,
  house,
  now,
  plan,
  unit,
} from "../../support/fixtures/residency-list.ts";

describe("shares with decimal places", () => {
  const twoUnits = [
    { unit: "1", share: "85.32" },
    { unit: "2", share: "914" },
  ];
  const scaled = house(plan(twoUnits).units.added);
  const integerShares = house([
    unit("a", "1", { share: 85 }),
    unit("b", "2", { share: 915 }),
  ]);

  it("scales decimal shares to whole numbers, keeping their proportions", () => {
    expect(plan(twoUnits, integerShares)).toMatchObject({
      shareFactor: 100,
      units: { changed: [{ share: 8532 }, { share: 91400 }] },
    });
    expect(plan(twoUnits, scaled).units.unchanged).toBe(2);
  });

  it("scales a new unit's decimal share like the existing shares", () => {
    expect(plan([{ unit: "3", share: "1.5" }], scaled).units.added).toMatchObject([
      { share: 150 },
    ]);
  });

  it("asks for the option shareFactor if the existing shares may use a different scale", () => {
    expect(() => plan(twoUnits.slice(0, 1), integerShares)).toThrow(
      /shareFactor=100 if they fit/,
    );
    const third = [{ unit: "3", share: "90" }];
    expect(() => plan(third, scaled)).toThrow(/shareFactor=100 .* shareFactor=1 /);
    expect(plan(third, scaled, true, { shareFactor: 100 }).units.added).toMatchObject([
      { share: 9000 },
    ]);
    const halfValid = [
      { unit: "1", share: "85.32" },
      { unit: "2", share: "914", email: "no" },
    ];
    expect(plan(halfValid, integerShares).faults).toHaveLength(1);
    expect(() => plan(halfValid, integerShares, true, { partial: true })).toThrow(
      /shareFactor/,
    );
  });
});

describe("two people with one e-mail address", () => {
  const rows = ["Anna", "Bernd"].map((name) => ({
    unit: "1",
    name,
    email: "roth@example.com",
  }));

  it("imports them as two people, and a reimport in any order changes nothing", () => {
    const { units, people, leftOut } = plan(rows);
    expect(people.added).toMatchObject([
      { name: "Anna", email: "roth@example.com" },
      { name: "Bernd", email: null },
    ]);
    expect(leftOut).toMatchObject([{ path: "line 3, column email" }]);
    for (const reimportedRows of [rows, rows.toReversed()])
      expect(plan(reimportedRows, house(units.added, people.added)).people).toEqual({
        added: [],
        changed: [],
        unchanged: 2,
      });
  });

  it("reports the second row as a duplicate if the names are the same too", () => {
    expect(plan(rows.map((row) => ({ ...row, name: "Roth" }))).leftOut).toMatchObject([
      { path: "line 3", reason: expect.stringContaining("same person as line 2") },
    ]);
  });
});

describe("a row for a resident who has an account", () => {
  const email = "ann@example.com";
  const ann: JoinedResident = {
    ...buildJoinRequest("r", "ann", { _id: "u", buildingId: "house" }, "tenant", now),
    status: "verified",
    to: "2026-06-30",
    account: { displayName: "Ann", email },
  };
  const planRow = (row: object, listed: object = {}) =>
    plan([{ unit: "1", email, ...row }], {
      ...house([unit("u", "1")], [contact("u", { email, ...listed })]),
      joined: [ann],
    });

  it("the row updates the resident's existing residency", () => {
    expect(planRow({ relation: "owner", to: "2026-06-30" }).stays).toEqual([
      { residencyId: "r", changes: { relation: "owner" } },
    ]);
  });

  it.each([
    ["undo a later change", "to", "2027-12-31", { to: "2027-12-31" }],
    ["move the person out", "to", "2026-02-28", {}],
    ["put off a stay that has begun", "from", "2026-03-02", {}],
  ])(
    "the row does not %s, and the skipped cell is reported",
    (_, column, value, listed) => {
      expect(planRow({ [column]: value }, listed)).toMatchObject({
        stays: [],
        faults: [],
        leftOut: [{ path: `line 2, column ${column}` }],
      });
    },
  );
});

/** Tests the helper that compares a response recorded from an earlier release with the current one. */
import { describe, expect, it } from "@jest/globals";
import { findDifferences, toComparable } from "../../support/stored-formats/compare.ts";

describe("comparing a recorded response with the current one", () => {
  const recorded = { items: [{ id: 1, note: null }] };

  it("accepts an added field", () => {
    expect(
      findDifferences(recorded, { items: [{ id: 1, note: null, more: 2 }] }),
    ).toEqual([]);
  });

  it.each([
    ["a lost field", [{ id: 1 }], "items[].note"],
    ["a changed value", [{ id: 2, note: null }], "items[].id"],
    ["a changed type", [{ id: "1", note: null }], "items[].id"],
    ["a lost item", [], "items.length"],
    ["a second item", [...recorded.items, ...recorded.items], "items.length"],
    ["an object for a list", {}, "items"],
  ])("reports %s", (_, items, field) => {
    expect(findDifferences(recorded, { items })).toMatchObject([{ field }]);
  });

  it("accepts an added CSV column, and reports a missing one", () => {
    const csv = (text: string) => toComparable("/people.csv", text);
    expect(findDifferences(csv("a,b\n1,2"), csv("a,b,c\n1,2,3"))).toEqual([]);
    expect(findDifferences(csv("a,b\n1,2"), csv("a\n1"))).toMatchObject([
      { field: "rows[].b" },
    ]);
  });
});

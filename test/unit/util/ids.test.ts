/** Tests the creation of ids, and that formatId ignores JSON values that can't be ids. */
import { expect, it } from "@jest/globals";
import { formatId, newId } from "../../../mixins/base/util/values/ids.ts";

it.each(['{"toString":1}', '[{"toString":1}]', "{}", "null", "true"])(
  "formatId returns undefined for the JSON value %s",
  (json) => expect(formatId(JSON.parse(json))).toBeUndefined(),
);

it("newId creates UUIDv7s in ascending order, each with its own random bytes", () => {
  const ids = Array.from({ length: 600 }, newId);
  expect(ids).toEqual(ids.toSorted());
  expect(new Set(ids.map((id) => id.slice(-10))).size).toBe(600);
  expect(ids.filter((id) => !/^\w{8}-\w{4}-7\w{3}-[89ab]/.test(id))).toEqual([]);
});

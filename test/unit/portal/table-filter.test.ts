/** Tests the text filter of the portal's tables. */
import { expect, it } from "@jest/globals";
import { toMatcher } from "../../../portal/data-table/matcher.ts";

it.each([
  ["muller", "Ida Müller", true],
  ["mueller ida", "Ida Müller", true],
  ["müller", "IDA MUELLER", true],
  ["el", "Manuel", true],
  ["strasse", "Hauptstraße 1", true],
  ["ida meier", "Ida Müller", false],
])('the filter "%s" matches the text "%s": %s', (filter, text, isMatch) => {
  expect(toMatcher(filter)(text)).toBe(isMatch);
});

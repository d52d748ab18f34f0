/** Tests the portal's warning about passwords that consist of local words. */
import { expect, it } from "@jest/globals";
import { isObviousPassword } from "../../../portal/entrance/obvious-password.ts";

const FIRM = "Lindqvist Immobilien";

it.each([
  "Residents2027!",
  "Hausverwaltung",
  "ichliebedich1",
  "Lindqvist-2027",
  "Sonnenschein123",
])("warns about %s", (password) => expect(isObviousPassword(password, FIRM)).toBe(true));

it.each([
  "Sommer Gabel Wolke Teppich",
  "violet harbour lantern",
  "7#kQ-93/x!2_48",
  "ліхтар гавань фіалка",
])("does not warn about %s", (password) =>
  expect(isObviousPassword(password, FIRM)).toBe(false),
);

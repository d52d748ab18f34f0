/** Tests which test files `npm test -- --changed` selects in this repository. */
import { expect, it } from "@jest/globals";
import { findAffectedTests, listChangedFiles } from "../../scripts/testing/changed.ts";
import { listTestFiles } from "../../scripts/testing/suites.ts";

const allTestFiles = listTestFiles();
const AUTHORIZATION_TEST = "test/e2e/authorization.test.ts";

it("a domain concerns the tests that import it or call its routes, and its part of the matrix", async () => {
  const { files, services } = await findAffectedTests(
    ["services/booking/model.ts"],
    allTestFiles,
  );
  expect(files).toEqual(
    expect.arrayContaining([
      "test/unit/booking-model.test.ts",
      "test/e2e/booking.test.ts",
      "test/arch/imports.test.ts",
      "test/unit/released-surface.test.ts",
      AUTHORIZATION_TEST,
    ]),
  );
  expect(files).not.toContain("test/e2e/conversations.test.ts");
  expect(files).not.toContain("test/integration/backbone/consumer.test.ts");
  expect(services).toEqual(["booking"]);
});

it.each(["mixins/outbox/join-or-begin.ts", "services/gateway/gateway.service.ts"])(
  "%s concerns every test of the whole product, and the whole matrix",
  async (file) => {
    const { files, services } = await findAffectedTests(
      [file, "services/ai/model.ts"],
      allTestFiles,
    );
    expect(files).toEqual(
      expect.arrayContaining([AUTHORIZATION_TEST, "test/e2e/conversations.test.ts"]),
    );
    expect(services).toBeUndefined();
  },
);

it.each([
  ["test/e2e/names.test.ts", "test/e2e/names.test.ts"],
  ["test/support/fixtures/fee-house.ts", "test/e2e/fees-corrections.test.ts"],
  ["README.md", "test/integration/library/readme.test.ts"],
  ["docs/developers/tour.md", "test/e2e/readme.test.ts"],
])("%s concerns %s, but not the matrix", async (file, test) => {
  const { files } = await findAffectedTests([file], allTestFiles);
  expect(files).toContain(test);
  expect(files).not.toContain(AUTHORIZATION_TEST);
});

it("new dependencies concern everything, and no change concerns nothing", async () => {
  expect((await findAffectedTests(["package-lock.json"], allTestFiles)).files).toEqual(
    allTestFiles,
  );
  expect((await findAffectedTests([], allTestFiles)).files).toEqual([]);
});

it("an unknown commit is refused", () => {
  expect(() => listChangedFiles("no-such-commit")).toThrow("can't list the changes");
});

/** Tests which test files `npm test -- --changed` selects in this repository. */
import { expect, it } from "@jest/globals";
import { findAffectedTests, listChangedFiles } from "../../../scripts/testing/changed.ts";
import { listTestFiles } from "../../../scripts/testing/suites.ts";

const allTestFiles = listTestFiles();
const AUTHORIZATION_TEST = "test/e2e/platform/authorization.test.ts";

it("a change to a domain selects the tests that import or call the domain, and the domain's authorization tests", async () => {
  const { files, services } = await findAffectedTests(
    ["services/booking/model.ts"],
    allTestFiles,
  );
  expect(files).toEqual(
    expect.arrayContaining([
      "test/unit/booking/state-machine.test.ts",
      "test/e2e/booking/creation.test.ts",
      "test/arch/imports.test.ts",
      "test/unit/scripts/released-surface.test.ts",
      AUTHORIZATION_TEST,
    ]),
  );
  expect(files).not.toContain("test/e2e/community/conversations.test.ts");
  expect(files).not.toContain("test/integration/backbone/consumer.test.ts");
  expect(services).toEqual(["booking"]);
});

it("a change to a consumer selects the tests that reach it only through events, unless they don't start it", async () => {
  const { files } = await findAffectedTests(
    ["services/search/search.service.ts"],
    allTestFiles,
  );
  expect(files).toContain("test/e2e/tickets/lifecycle.test.ts");
  expect(files).not.toContain("test/e2e/community/conversations.test.ts");
});

it.each(["mixins/outbox/join-or-begin.ts", "services/gateway/gateway.service.ts"])(
  "a change to %s selects all end-to-end tests and the whole authorization matrix",
  async (file) => {
    const { files, services } = await findAffectedTests(
      [file, "services/ai/model.ts"],
      allTestFiles,
    );
    expect(files).toEqual(
      expect.arrayContaining([
        AUTHORIZATION_TEST,
        "test/e2e/community/conversations.test.ts",
      ]),
    );
    const unselectedFiles = allTestFiles.filter((test) => !files.includes(test));
    expect(unselectedFiles.filter((test) => test.startsWith("test/e2e/"))).toEqual([]);
    expect(services).toBeUndefined();
  },
);

it.each([
  ["test/e2e/platform/names.test.ts", "test/e2e/platform/names.test.ts"],
  ["test/support/fixtures/fee-house.ts", "test/e2e/billing/fee-notifications.test.ts"],
  ["README.md", "test/integration/library/readme.test.ts"],
  ["docs/developers/tour.md", "test/e2e/platform/doc-commands.test.ts"],
])("a change to %s selects %s, but not the authorization tests", async (file, test) => {
  const { files } = await findAffectedTests([file], allTestFiles);
  expect(files).toContain(test);
  expect(files).not.toContain(AUTHORIZATION_TEST);
});

it("changed dependencies select all tests, and no change selects none", async () => {
  expect((await findAffectedTests(["package-lock.json"], allTestFiles)).files).toEqual(
    allTestFiles,
  );
  expect((await findAffectedTests([], allTestFiles)).files).toEqual([]);
});

it("rejects an unknown commit", () => {
  expect(() => listChangedFiles("no-such-commit")).toThrow("can't list the changes");
});

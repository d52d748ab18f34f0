/** Tests which names `npm run new:domain` rejects, and that it edits the files that list all domains. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, jest } from "@jest/globals";
import { ROOT } from "#harness/root";
import { addDomain } from "../../../scripts/new-domain/create-domain.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();
const ERASED_TEXTS = "test/e2e/platform/erased-texts.test.ts";
const LISTS = [ERASED_TEXTS, "services/contracts.ts", "test/support/rows/all.ts"];
const names = { plural: "gizmos", singular: "gizmo" };

function copyProject() {
  const root = mkdtempSync(join(tmpdir(), "new-domain-"));
  const log = jest.spyOn(console, "log").mockImplementation(() => {});
  defer(() => log.mockRestore());
  defer(() => rmSync(root, { recursive: true }));
  for (const path of [...LISTS, "scripts/new-domain", "test/released/events"])
    cpSync(join(ROOT, path), join(root, path), { recursive: true });
  return { root, log };
}

it("adds the domain to the contracts, the authorization matrix and the test of erasure", () => {
  const { root, log } = copyProject();
  addDomain(root, names);
  expect(log).not.toHaveBeenCalled();
  for (const file of LISTS)
    expect(readFileSync(join(root, file), "utf8").match(/^.*gizmo/gm)).toHaveLength(2);
});

it("names a file in which it does not find its place", () => {
  const { root, log } = copyProject();
  writeFileSync(join(root, ERASED_TEXTS), "const KEPT = [\n];\n");
  addDomain(root, names);
  expect(log.mock.calls).toEqual([
    [expect.stringContaining(`${ERASED_TEXTS} is unchanged`)],
  ]);
});

it.each([
  ["package", "package is not a valid name"],
  ["document", "document.created.json already exists"],
])("rejects the singular %s, with which no node could start", (singular, reason) => {
  const { root } = copyProject();
  expect(() => addDomain(root, { plural: `${singular}s`, singular })).toThrow(reason);
});

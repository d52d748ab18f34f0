/** Tests which saved files trigger a reload in `npm run dev`. */
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { watchProcess } from "#harness/npm-start";
import { ROOT } from "#harness/root";
import { waitFor } from "#harness/waits";
import { findPart, isUsedElsewhere } from "../../../cli/supervisor/reload.ts";
import { watchFolders } from "../../../cli/supervisor/watch-folders.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

it.each([
  ["services/tickets/contract.ts", "nodes"],
  ["mixins", "nodes"],
  ["moleculer.config.ts", "nodes"],
  ["portal/theme.css", "portal"],
  [".env", "settings"],
  ["portal/built", undefined],
  ["mixins/dist/index.js", undefined],
  ["mixins/README.md", undefined],
  ["services/tickets/.contract.ts.swp", undefined],
  [".data", undefined],
  ["services/shared/locales/de.json", "nodes"],
  ["clients/typescript/src/index.ts", "portal"],
  ["services/shared/locales/messages.d.ts", undefined],
  ["portal/locales/messages.d.ts", undefined],
  ["clients/typescript/openapi.json", undefined],
  ["clients/typescript/schema.new", undefined],
  ["clients/typescript/src/schema.ts", undefined],
])("a change to %s reloads: %s", (path, part) => {
  expect(findPart(path)).toBe(part);
});

it.each([
  ["services/tickets/actions/get.ts", false],
  ["services/tickets", false],
  ["services/tickets/desk/contract.ts", true],
  ["services/tickets/contract-events.ts", true],
  ["services/tickets/schemas.ts", true],
  ["services/shared/locales/en.json", true],
])("%s is used by nodes without the tickets service: %s", (path, isUsed) => {
  expect(isUsedElsewhere(path, ["tickets"])).toBe(isUsed);
});

it("detects every save in a newly created folder, even if the editor replaces the file", async () => {
  const root = mkdtempSync(join(tmpdir(), "residents-watch-"));
  defer(() => rmSync(root, { recursive: true }));
  const changedPaths: string[] = [];
  defer(
    watchFolders(root, {
      includes: (path) => !path.endsWith("~"),
      onChange: async (paths) => void changedPaths.push(...paths),
    }),
  );
  const waitForChange = () =>
    waitFor(() => changedPaths.length > 0 && changedPaths.splice(0), {
      message: "a change",
    });
  mkdirSync(join(root, "parcels/actions"), { recursive: true });
  expect(await waitForChange()).toEqual(["parcels"]);
  const file = join(root, "parcels/actions/create.ts");
  for (const text of ["first", "second", "third"]) {
    writeFileSync(`${file}~`, text);
    renameSync(`${file}~`, file);
    expect(await waitForChange()).toEqual(["parcels/actions/create.ts"]);
  }
});

it("a command that can't be loaded starts with its arguments when the file is corrected", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "residents-watch-"));
  for (const folder of ["services", "mixins", "cli"]) mkdirSync(join(cwd, folder));
  const contract = join(cwd, "services/contract.ts");
  writeFileSync(contract, "export const head = {{");
  writeFileSync(join(cwd, "cli/start.ts"), 'import "../services/contract.ts";');
  const args = [join(ROOT, "scripts/start-or-wait.ts"), "cli/start.ts", "--repl"];
  const command = watchProcess(spawn(process.execPath, args, { cwd }), cwd);
  defer(command.dispose);
  await command.said("it starts again when you save a file");
  writeFileSync(contract, 'console.log("started with", ...process.argv.slice(2));');
  await command.said("started with --repl");
  expect(await command.exited()).toBe(0);
});

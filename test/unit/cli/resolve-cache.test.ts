/** Tests that the hook which caches import resolution gives the same results as Node without it. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "@jest/globals";
import { PRELOAD_FLAGS } from "../../../cli/supervisor/nodes.ts";

const folder = mkdtempSync(join(tmpdir(), "residents-resolve-"));
afterAll(() => rmSync(folder, { recursive: true }));

const OWN_URL = "export default import.meta.url;";
const FILES = {
  "package.json": '{ "type": "module", "imports": { "#own": "./a.js" } }',
  "a.js": OWN_URL,
  "b.js": OWN_URL,
  "c.cjs": "module.exports = __filename;",
  "fails.ts": "const why: string = 'no';\nthrow new Error(why);",
  "inner/package.json": '{ "imports": { "#own": "./a.js" } }',
  "inner/a.js": "module.exports = __filename;",
  "inner/b.js": OWN_URL,
  "inner/names.mjs": 'import a from "#own"; import b from "dep"; export default [a, b];',
  "inner/node_modules/dep/index.js": "module.exports = __filename;",
  "node_modules/dep/package.json":
    '{ "exports": { "import": "./a.mjs", "require": "./a.cjs" } }',
  "node_modules/dep/a.mjs": OWN_URL,
  "node_modules/dep/a.cjs": "module.exports = __filename;",
  "main.js": `
    import { createRequire } from "node:module";
    const seen = { required: createRequire(import.meta.url)("dep") };
    for (const name of process.argv.slice(2))
      seen[name] = await import(name).then((one) => one.default, ({ stack }) => stack.split("\\n").filter((line) => !/node:|resolve-cache/.test(line)));
    console.log(JSON.stringify(seen));`,
};
const IMPORTS =
  `./a.js ./b.js ./b.js?again ./c.cjs ./link.js ./linked/b.js ./linked/names.mjs ./inner/a.js ./inner/b.js
  #own dep ./missing.js missing ./inner ./fails.ts`.split(/\s+/);

it("resolves symlinks, nested packages, ESM, CommonJS and missing files as Node does, with the same stack traces", () => {
  for (const [file, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  symlinkSync("a.js", join(folder, "link.js"));
  symlinkSync("inner", join(folder, "linked"));
  const run = (...flags) =>
    JSON.parse(
      execFileSync(
        process.execPath,
        ["--no-warnings", "--stack-trace-limit=30", ...flags, "main.js", ...IMPORTS],
        {
          cwd: folder,
          encoding: "utf8",
        },
      ),
    );
  const resolved = run(...PRELOAD_FLAGS);
  expect(resolved).toEqual(run());
  expect(resolved["./fails.ts"][1]).toMatch(/fails\.ts:2:7$/);
});

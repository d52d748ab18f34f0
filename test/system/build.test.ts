/** Tests the build that turns the TypeScript sources into the released JavaScript. */
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { bundlePackages } from "../../scripts/build/bundle.ts";
import { build } from "../../scripts/build/product.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const defer = deferPerTest();

/**
 * Builds a project with the given files, and returns the output folder. That folder is under node_modules, where Node
 * refuses to run TypeScript.
 */
function buildProject(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "residents-build-"));
  defer(() => rmSync(folder, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  const dist = join(folder, "node_modules/product/dist");
  build(folder, dist);
  return dist;
}

describe("the build", () => {
  it('the compiled product runs, including its workers and assets, and the build rewrites no unrelated ".ts" strings', () => {
    const dist = buildProject({
      "package.json": JSON.stringify({
        type: "module",
        imports: {
          "#backbone": "./mixins/index.ts",
          "#shared/*": "./services/shared/*.ts",
        },
      }),
      "mixins/package.json": '{ "type": "module" }',
      "mixins/index.ts": 'export { worked } from "./threads/run.ts";',
      "mixins/threads/run.ts": `
        import { once } from "node:events";
        import { Worker } from "node:worker_threads";
        export const [worked] = await once(new Worker(new URL("./sum.ts", import.meta.url)), "message");`,
      "mixins/threads/sum.ts": `
        import { parentPort } from "node:worker_threads";
        parentPort!.postMessage(40 + 2);`,
      "services/shared/fields.ts": 'export const field: string = "$clock.ts";',
      "services/shop/page.js": 'fetch("/video/part.ts")',
      "services/shop/shop.service.ts": `
        import { readFileSync } from "node:fs";
        import { worked } from "#backbone";
        import { field } from "#shared/fields";
        console.log(worked, field, readFileSync(new URL("./page.js", import.meta.url), "utf8"));`,
      "deploy/node.mjs": `const name = "shop"; await import(\`../services/\${name}/\${name}.service.ts\`);`,
    });
    expect(String(execFileSync(process.execPath, [join(dist, "deploy/node.mjs")]))).toBe(
      '42 $clock.ts fetch("/video/part.ts")\n',
    );
  });

  it("runs on the bundles of typebox, jose and uuid, whose entries share their state", async () => {
    const dist = buildProject({
      "package.json": '{ "type": "module" }',
      "services/shop/shop.service.ts": [
        'import { decodeJwt } from "jose";',
        'import Type, { type Static } from "typebox";',
        'import { Compile } from "typebox/compile";',
        'import Format from "typebox/format";',
        'import {\n  v7,\n} from "uuid";',
        'Format.Set("tap", (text) => text === "tap");',
        'const taps = Compile(Type.String({ format: "tap" }));',
        'const ids = Compile(Type.String({ format: "uuid" }));',
        'console.log(taps.Check("tap"), taps.Check("top"), ids.Check(v7()), ids.Check("7"), decodeJwt("e30.e30."));',
      ].join("\n"),
    });
    await bundlePackages(ROOT, dist);
    const service = join(dist, "services/shop/shop.service.js");
    expect(String(execFileSync(process.execPath, [service]))).toBe(
      "true false true false {}\n",
    );
  });

  it("includes only the scripts that a CLI command needs, and no tests", () => {
    const dist = buildProject({
      "cli/residents.mjs": 'const COMMANDS = { start: ["./start.ts"] };',
      "cli/start.ts": 'import "./lib/say.ts"; import type { A } from "./lib/types.ts";',
      "cli/lib/say.ts": "",
      "cli/lib/types.ts": "",
      "scripts/backup.ts": 'import "../cli/start.ts";',
      "scripts/build-portal.ts": "",
      "scripts/testing/run-tests.ts": "",
      "mixins/outbox.test.ts": "",
      "mixins/dist/index.js": "",
      "mixins/node_modules/other/index.js": "",
    });
    expect(globSync("**/*.*", { cwd: dist }).sort()).toEqual([
      "cli/lib/say.js",
      "cli/residents.mjs",
      "cli/start.js",
      "scripts/backup.js",
    ]);
  });

  it("fails with the file's name when a file can't be compiled or imports from test/", () => {
    expect(() => buildProject({ "services/a.ts": "enum A { b }" })).toThrow(
      "services/a.ts can't be built",
    );
    expect(() => buildProject({ "services/a.ts": 'import "../test/b.ts";' })).toThrow(
      "services/a.ts needs test/b.ts",
    );
  });
});

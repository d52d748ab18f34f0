/**
 * Builds `@residents/backbone` from the entry points in its package.json. The build is CommonJS only. ES modules can
 * import that too, so a process never loads two copies of the library. TypeBox and uuid are bundled, because they exist
 * only as ES modules, which Jest can't `require`.
 */
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { toEntryFile } from "./library-entries.ts";
import { findBundledPackages, renderLicences } from "./licences.ts";

interface Manifest {
  exports: Record<string, unknown>;
  peerDependencies: Record<string, string>;
}

/** Builds the library of the checkout `root` into `outDir`. Whatever that folder held before is deleted. */
export async function buildLibrary(root: string, outDir: string): Promise<void> {
  const sourceDir = join(root, "mixins");
  const { exports, peerDependencies } = JSON.parse(
    readFileSync(join(sourceDir, "package.json"), "utf8"),
  ) as Manifest;
  const entries = Object.keys(exports).filter((path) => !path.endsWith(".json"));
  rmSync(outDir, { recursive: true, force: true });
  const bundle = await rolldown({
    input: Object.fromEntries(
      entries.map((path) => [
        path.slice(2) || "index",
        join(sourceDir, toEntryFile(path)),
      ]),
    ),
    external: [...Object.keys(peerDependencies), "amqplib"],
    platform: "node",
    cwd: root,
  });
  const { output } = await bundle.write({
    dir: outDir,
    format: "cjs",
    strict: true,
    chunkFileNames: "parts/[name]-[hash].js",
    keepNames: true,
  });
  await bundle.close();
  writeFileSync(join(outDir, "package.json"), '{ "type": "commonjs" }\n');
  cpSync(join(sourceDir, "extras/operations/console/pages"), join(outDir, "pages"), {
    recursive: true,
    filter: (file) => !file.endsWith(".ts"),
  });
  const litHtml = join(root, "node_modules/lit-html/lit-html.js");
  cpSync(litHtml, join(outDir, "pages/lit-html.js"));
  const modules = output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
  const ownLicence = `@residents/backbone\n\n${readFileSync(join(root, "LICENSE"), "utf8")}`;
  writeFileSync(
    join(outDir, "LICENSES.txt"),
    renderLicences(ownLicence, findBundledPackages([...modules, litHtml])),
  );
  const tscArgs = ["-p", sourceDir, "--outDir", join(outDir, "types")];
  execFileSync(join(root, "node_modules/.bin/tsc"), tscArgs, { stdio: ["ignore", 2, 2] });
}

/**
 * Builds `@residents/backbone` from the entries in its package.json. It is CommonJS, which ES modules can import too, so a
 * process never has two copies. TypeBox and uuid are bundled, because they are ES modules only, which jest can't require.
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

/** Replaces the folder `to` with the build of the library in the checkout `root`. */
export async function buildLibrary(root: string, to: string): Promise<void> {
  const from = join(root, "mixins");
  const { exports, peerDependencies } = JSON.parse(
    readFileSync(join(from, "package.json"), "utf8"),
  ) as Manifest;
  const entries = Object.keys(exports).filter((path) => !path.endsWith(".json"));
  rmSync(to, { recursive: true, force: true });
  const bundle = await rolldown({
    input: Object.fromEntries(
      entries.map((path) => [path.slice(2) || "index", join(from, toEntryFile(path))]),
    ),
    external: Object.keys(peerDependencies),
    platform: "node",
    cwd: root,
  });
  const { output } = await bundle.write({
    dir: to,
    format: "cjs",
    strict: true,
    chunkFileNames: "parts/[name]-[hash].js",
    keepNames: true,
  });
  await bundle.close();
  writeFileSync(join(to, "package.json"), '{ "type": "commonjs" }\n');
  cpSync(join(from, "operations/console/pages"), join(to, "pages"), {
    recursive: true,
    filter: (file) => !file.endsWith(".ts"),
  });
  const litHtml = join(root, "node_modules/lit-html/lit-html.js");
  cpSync(litHtml, join(to, "pages/lit-html.js"));
  const modules = output.flatMap((one) => (one.type === "chunk" ? one.moduleIds : []));
  const own = `@residents/backbone\n\n${readFileSync(join(root, "LICENSE"), "utf8")}`;
  writeFileSync(
    join(to, "LICENSES.txt"),
    renderLicences(own, findBundledPackages([...modules, litHtml])),
  );
  const types = ["-p", from, "--outDir", join(to, "types")];
  execFileSync(join(root, "node_modules/.bin/tsc"), types, { stdio: ["ignore", 2, 2] });
}

/**
 * Bundles the packages that every node loads at its start, and that consist of hundreds of small modules. Node needs
 * far longer to find and link these modules than to run them.
 */
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { build } from "rolldown";

/** Matches the name in an import of such a package, such as `typebox/compile`. */
const SPECIFIER =
  /(?<=^(?:import .*|\}) +from ")(?:typebox|jose|uuid)(?:\/[\w/-]+)?(?=")/gm;

/** Writes the bundles to `bundled/` in the built product `outDir`, and makes its files import them. */
export async function bundlePackages(sourceDir: string, outDir: string): Promise<void> {
  const dir = join(outDir, "bundled");
  const input: Record<string, string> = {};
  for (const file of globSync("{cli,mixins,services}/**/*.js", { cwd: outDir })) {
    const path = join(outDir, file);
    const code = readFileSync(path, "utf8").replace(SPECIFIER, (specifier) => {
      input[specifier] = specifier;
      return `${relative(dirname(path), join(dir, specifier))}.js`;
    });
    writeFileSync(path, code);
  }
  // All entries are built together, so that those of typebox share its registry of formats.
  await build({
    input,
    cwd: sourceDir,
    platform: "node",
    treeshake: false,
    output: { dir, format: "esm" },
  });
}

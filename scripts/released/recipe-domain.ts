/**
 * Builds the sample service that a reader gets by following all recipes in docs/contributors/recipes.md. Each release
 * stores its files, so that tests can run them on later code.
 */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { applyDiffs } from "./recipes.ts";
import type { Files } from "./surface.ts";

const FOLDERS = ["mixins", "services", "portal", "cli", "scripts", "docs", "test/e2e"];
const FILES = ["package.json", "biome.json", "docker-compose.yml"];

export function buildRecipeDomain(): Files {
  const tempDir = mkdtempSync(join(tmpdir(), "recipe-domain-"));
  try {
    for (const name of [...FOLDERS, ...FILES])
      cpSync(join(ROOT, name), join(tempDir, name), { recursive: true });
    symlinkSync(join(ROOT, "node_modules"), join(tempDir, "node_modules"));
    execFileSync(process.execPath, ["scripts/new-domain/new-domain.ts", "parcels"], {
      cwd: tempDir,
    });
    applyDiffs(
      readFileSync(join(ROOT, "docs/contributors/recipes.md"), "utf8"),
      join(tempDir, "services"),
    );
    const cwd = join(tempDir, "services/parcels");
    return Object.fromEntries(
      globSync("**/*.ts", { cwd })
        .sort()
        .map((file) => [file, readFileSync(join(cwd, file), "utf8")]),
    );
  } finally {
    rmSync(tempDir, { recursive: true });
  }
}

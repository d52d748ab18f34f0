/** Makes the domain that a reader of docs/contributors/recipes.md has at its end. */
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
import type { Files } from "./offer.ts";
import { applyDiffs } from "./recipes.ts";

const FOLDERS = ["mixins", "services", "portal", "cli", "scripts"];
const FILES = ["package.json", "biome.json", "docker-compose.yml"];

export function recipeDomain(): Files {
  const copy = mkdtempSync(join(tmpdir(), "recipe-domain-"));
  try {
    for (const name of [...FOLDERS, ...FILES])
      cpSync(join(ROOT, name), join(copy, name), { recursive: true });
    symlinkSync(join(ROOT, "node_modules"), join(copy, "node_modules"));
    execFileSync(process.execPath, ["scripts/new-domain/new-domain.ts", "parcels"], {
      cwd: copy,
    });
    applyDiffs(
      readFileSync(join(ROOT, "docs/contributors/recipes.md"), "utf8"),
      join(copy, "services"),
    );
    const cwd = join(copy, "services/parcels");
    return Object.fromEntries(
      globSync("**/*.ts", { cwd })
        .sort()
        .map((file) => [file, readFileSync(join(cwd, file), "utf8")]),
    );
  } finally {
    rmSync(copy, { recursive: true });
  }
}

/** Checks that the library exports only what its manual shows, and that the comparison with the last release finds breaks. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import { toEntryFile } from "../../../scripts/build/library-entries.ts";
import { omitIntendedBreaks } from "../../../scripts/released/intended-breaks.ts";
import { findLibraryBreaks, writeFiles } from "../../../scripts/released/library.ts";
import { readEntries } from "../../../scripts/released/library-surface.ts";
import { readFrozenLibrary } from "../../../scripts/released/releases.ts";
import { makeScratch } from "../../support/compiler.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const defer = deferPerTest();

it("the compatibility check reports deliberately injected breaking changes, but not additions", async () => {
  const real = join(ROOT, "mixins");
  const modifiedLibrary = makeScratch();
  defer(() => rmSync(modifiedLibrary, { recursive: true }));
  const manifest = JSON.parse(readFileSync(join(real, "package.json"), "utf8"));
  const entries = readEntries(real).map(toEntryFile);
  const files = Object.fromEntries(
    entries.map((file) => [
      file,
      `export * from "${real}/${file}"; import * as real from "${real}/${file}";`,
    ]),
  );
  delete manifest.exports["./repl"];
  manifest.peerDependencies.moleculer = "^0.15.0";
  files["package.json"] = JSON.stringify(manifest);
  files["entries/db.ts"] = "export {};";
  files["index.ts"] += `
    export type BackboneOptions = Omit<real.BackboneOptions, "clock">;
    export type IdempotencyMeta = real.IdempotencyMeta & { added?: string };
    export function backbone(options: BackboneOptions) {
      if (options.prefetch === 2000) throw new real.SetupError("Too many", "take fewer");
      return real.backbone({ exchange: "events", ...options });
    }`;
  files["entries/testing.ts"] += `
    export type Isolated = Omit<real.Isolated, "published">;
    export type SettleOptions = real.SettleOptions & { everyMs: number };`;
  files["entries/basics.ts"] += `
    export const newId = (kind: string): string => kind;
    export const added = 1;`;
  writeFiles(modifiedLibrary, files);

  const breaks = await findLibraryBreaks(readFrozenLibrary(), modifiedLibrary);
  const subjects = omitIntendedBreaks(breaks).map((line) => line.split(":")[0]);
  expect([...new Set(subjects)].sort()).toEqual([
    "defaults of backbone()",
    "entry @residents/backbone/db",
    "entry @residents/backbone/repl",
    "option prefetch",
    "peer moleculer",
    "type BackboneOptions",
    "type Isolated",
    "type OutboxAdapter",
    "type SettleOptions",
    "type newId",
  ]);
});

it("every export is listed in the manual", () => {
  const read = (file) => readFileSync(join(ROOT, "mixins", file), "utf8");
  for (const entry of readEntries(join(ROOT, "mixins"))) {
    const source = read(toEntryFile(entry));
    expect(source).not.toContain("export *");
    const names = [...source.matchAll(/^export [^{]*\{([^}]*)\} from/gm)]
      .flatMap(([, list]) => list.split(","))
      .filter((exportName) => exportName.trim());
    const row = read("docs/options.md")
      .split("\n")
      .find((line) => line.startsWith(`| \`${join("/", entry)}\` |`));
    for (const exportName of names)
      expect(row).toContain(`\`${exportName.trim().split(" ").at(-1)}\``);
  }
});

/** The frozen releases: a folder for each, which is written once and never changed. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../folders.ts";
import { StartError } from "../say.ts";
import { surfaceBreaks } from "./breaks.ts";
import type { Surface } from "./offer.ts";
import { packed, unpacked } from "./packing.ts";

const FROZEN = join(ROOT, "test/released/programs");

/** The texts of a domain by their path in its folder. */
export type DomainFiles = Record<string, string>;

export const releasesIn = (folder = FROZEN): string[] =>
  existsSync(folder)
    ? readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
        entry.isDirectory() ? entry.name : [],
      )
    : [];

export const frozenSurface = (release: string, folder = FROZEN): Surface =>
  unpacked(readFileSync(join(folder, release, "surface.json"), "utf8"));

export const frozenDomain = (release: string, folder = FROZEN): DomainFiles =>
  JSON.parse(readFileSync(join(folder, release, "domain.json"), "utf8"));

/** @throws StartError if the name is invalid or taken, or if an earlier release's promise is broken */
export function freeze(
  release: string,
  surface: Surface,
  makeDomain: () => DomainFiles,
  folder = FROZEN,
): void {
  const earlier = releasesIn(folder);
  if (!/^\w[\w.-]*$/.test(release) || earlier.includes(release))
    throw new StartError(
      `"${release}" is no name for a new release`,
      "give a version or a commit that is not frozen yet",
    );
  const breaks = earlier.flatMap((old) =>
    surfaceBreaks(frozenSurface(old, folder), surface).map((line) => `${old} ${line}`),
  );
  if (breaks.length > 0)
    throw new StartError(
      `${breaks.join("\n")}\nNothing was written`,
      "keep the old form beside the new one",
    );
  const domain = `${JSON.stringify(makeDomain(), null, 1)}\n`;
  mkdirSync(join(folder, release), { recursive: true });
  writeFileSync(join(folder, release, "surface.json"), packed(surface));
  writeFileSync(join(folder, release, "domain.json"), domain);
}

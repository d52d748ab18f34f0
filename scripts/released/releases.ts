/** The frozen releases: a folder for each, which is written once and never changed. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";
import { surfaceBreaks } from "./breaks.ts";
import { type FrozenLibrary, libraryBreaks } from "./library.ts";
import type { Files, Surface } from "./offer.ts";
import { packed, unpacked } from "./packing.ts";

const FROZEN = join(ROOT, "test/released/programs");

export const releasesIn = (folder = FROZEN): string[] =>
  existsSync(folder)
    ? readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
        entry.isDirectory() ? entry.name : [],
      )
    : [];

export const frozenSurface = (release: string, folder = FROZEN): Surface =>
  unpacked(readFileSync(join(folder, release, "surface.json"), "utf8"));

export const frozenDomain = (release: string, folder = FROZEN): Files =>
  JSON.parse(readFileSync(join(folder, release, "domain.json"), "utf8"));

/** By release. Those before 1.0.0 had no library. */
export const frozenLibraries = (folder = FROZEN): [string, FrozenLibrary][] =>
  releasesIn(folder).flatMap((release) => {
    const file = join(folder, release, "library.json");
    return existsSync(file) ? [[release, JSON.parse(readFileSync(file, "utf8"))]] : [];
  });

/** @throws StartError if the name is invalid or taken, or if an earlier release's promise is broken */
export async function freeze(
  release: string,
  surface: Surface,
  makeParts: () => Promise<{ domain: Files; library?: FrozenLibrary }>,
  folder = FROZEN,
): Promise<void> {
  const earlier = releasesIn(folder);
  if (!/^\w[\w.-]*$/.test(release) || earlier.includes(release))
    throw new StartError(
      `"${release}" is no name for a new release`,
      "give a version or a commit that is not frozen yet",
    );
  const breaks = earlier.flatMap((old) =>
    surfaceBreaks(frozenSurface(old, folder), surface).map((line) => `${old} ${line}`),
  );
  breaks.push(...(await libraryBreaks(frozenLibraries(folder))));
  if (breaks.length > 0)
    throw new StartError(
      `${breaks.join("\n")}\nNothing was written`,
      "keep the old form beside the new one",
    );
  const parts = await makeParts();
  mkdirSync(join(folder, release), { recursive: true });
  writeFileSync(join(folder, release, "surface.json"), packed(surface));
  for (const [name, part] of Object.entries(parts))
    writeFileSync(
      join(folder, release, `${name}.json`),
      `${JSON.stringify(part, null, 1)}\n`,
    );
}

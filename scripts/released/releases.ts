/**
 * Reads and writes the snapshots of each release's public interfaces. Each release has a folder that is written once
 * and never changed, so it is called "frozen".
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";
import { findSurfaceBreaks } from "./breaks.ts";
import { type FrozenLibrary, findLibraryBreaks } from "./library.ts";
import { packSurface, unpackSurface } from "./packing.ts";
import type { Files, Surface } from "./surface.ts";

const FROZEN_DIR = join(ROOT, "test/released/programs");

const readCompressed = (file: string): string =>
  gunzipSync(readFileSync(file)).toString();

export const listReleases = (folder = FROZEN_DIR): string[] =>
  existsSync(folder)
    ? readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
        entry.isDirectory() ? entry.name : [],
      )
    : [];

export const readFrozenSurface = (release: string, folder = FROZEN_DIR): Surface =>
  unpackSurface(readCompressed(join(folder, release, "surface.json.gz")));

export const readFrozenDomain = (release: string, folder = FROZEN_DIR): Files =>
  JSON.parse(readFileSync(join(folder, release, "domain.json"), "utf8"));

/** Returns the snapshot of the library for each release that has one. Releases before 1.0.0 had no library. */
export const readFrozenLibraries = (folder = FROZEN_DIR): [string, FrozenLibrary][] =>
  listReleases(folder).flatMap((release) => {
    const file = join(folder, release, "library.json.gz");
    return existsSync(file) ? [[release, JSON.parse(readCompressed(file))]] : [];
  });

/**
 * Writes the snapshot of a new release's public interfaces, after checking them against all earlier releases.
 * @throws StartError if the release's name is invalid or taken, or if the code is incompatible with an earlier release
 */
export async function freeze(
  release: string,
  surface: Surface,
  makeParts: () => Promise<{ domain: Files; library?: FrozenLibrary }>,
  folder = FROZEN_DIR,
): Promise<void> {
  const earlierReleases = listReleases(folder);
  if (!/^\w[\w.-]*$/.test(release) || earlierReleases.includes(release))
    throw new StartError(
      `"${release}" is no name for a new release`,
      "give a version or a commit that is not frozen yet",
    );
  const breaks = earlierReleases.flatMap((earlierRelease) =>
    findSurfaceBreaks(readFrozenSurface(earlierRelease, folder), surface).map(
      (line) => `${earlierRelease} ${line}`,
    ),
  );
  breaks.push(...(await findLibraryBreaks(readFrozenLibraries(folder))));
  if (breaks.length > 0)
    throw new StartError(
      `${breaks.join("\n")}\nNothing was written`,
      "keep the old form beside the new one",
    );
  const { domain, library } = await makeParts();
  const write = (name: string, content: string | Buffer): void =>
    writeFileSync(join(folder, release, name), content);
  mkdirSync(join(folder, release), { recursive: true });
  write("surface.json.gz", gzipSync(packSurface(surface)));
  write("domain.json", `${JSON.stringify(domain, null, 1)}\n`);
  if (library) write("library.json.gz", gzipSync(JSON.stringify(library, null, 1)));
}

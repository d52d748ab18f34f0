/**
 * Reads and writes the snapshot of the last release's public interfaces. The snapshot is written once and never
 * changed, so it is called "frozen".
 */
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { ROOT } from "../../cli/installation/folders.ts";
import { StartError } from "../../cli/terminal/say.ts";
import type { FrozenLibrary } from "./library.ts";
import { packSurface, unpackSurface } from "./packing.ts";
import type { Files, Surface } from "./surface.ts";

const FROZEN_DIR = join(ROOT, "test/released/programs");
const SURFACE_FILE = "surface.json.gz";
const DOMAIN_FILE = "domain.json";
const LIBRARY_FILE = "library.json.gz";

interface Snapshot {
  surface: Surface;
  /** The files of a domain that was built with the release's recipes. */
  domain: Files;
  library: FrozenLibrary;
}

const readCompressed = (file: string): string =>
  gunzipSync(readFileSync(file)).toString();

/** Returns the version whose interfaces are frozen. The folders of earlier releases hold only stored data. */
export function findLastRelease(folder = FROZEN_DIR): string {
  const [file] = globSync(`*/${SURFACE_FILE}`, { cwd: folder });
  if (!file) throw new Error(`${folder} has no frozen release.`);
  return dirname(file);
}

const locate = (file: string, folder: string): string =>
  join(folder, findLastRelease(folder), file);

export const readFrozenSurface = (folder = FROZEN_DIR): Surface =>
  unpackSurface(readCompressed(locate(SURFACE_FILE, folder)));

export const readFrozenDomain = (folder = FROZEN_DIR): Files =>
  JSON.parse(readFileSync(locate(DOMAIN_FILE, folder), "utf8"));

export const readFrozenLibrary = (folder = FROZEN_DIR): FrozenLibrary =>
  JSON.parse(readCompressed(locate(LIBRARY_FILE, folder)));

/**
 * Replaces the last release's snapshot with that of a new release.
 * @param unintendedBreaks the differences from the last release that have no upgrade step
 * @throws StartError if the release's name is invalid or taken, or if there is an unintended break
 */
export function freeze(
  release: string,
  { surface, domain, library }: Snapshot,
  unintendedBreaks: readonly string[],
  folder = FROZEN_DIR,
): void {
  if (!/^\w[\w.-]*$/.test(release) || release === findLastRelease(folder))
    throw new StartError(
      `"${release}" is no name for a new release`,
      "give a version that is not frozen yet",
    );
  if (unintendedBreaks.length > 0)
    throw new StartError(
      `${unintendedBreaks.join("\n")}\nNothing was written`,
      "undo these changes, or add them to scripts/released/intended-breaks.ts",
    );
  const lastReleaseDir = join(folder, findLastRelease(folder));
  const files = {
    [SURFACE_FILE]: gzipSync(packSurface(surface)),
    [DOMAIN_FILE]: `${JSON.stringify(domain, null, 1)}\n`,
    [LIBRARY_FILE]: gzipSync(JSON.stringify(library, null, 1)),
  };
  mkdirSync(join(folder, release), { recursive: true });
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(folder, release, name), content);
    rmSync(join(lastReleaseDir, name), { force: true });
  }
}

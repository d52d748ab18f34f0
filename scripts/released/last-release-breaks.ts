/** Compares all public interfaces of the current code with those of the last release. */
import { findSurfaceBreaks } from "./breaks.ts";
import { loadCurrentSurface } from "./current-surface.ts";
import { findLibraryBreaks } from "./library.ts";
import { readFrozenLibrary, readFrozenSurface } from "./releases.ts";

/** Returns one line for each breaking change, whether it is intended or not. */
export const findLastReleaseBreaks = async (): Promise<string[]> => [
  ...findSurfaceBreaks(readFrozenSurface(), await loadCurrentSurface()),
  ...(await findLibraryBreaks(readFrozenLibrary())),
];

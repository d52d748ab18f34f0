/** Creates links to cover pictures. A cover is the first picture of an item in a list, such as a ticket's first photo. */
import type { Db } from "mongodb";
import { createFileToken, loadFileSecret } from "./links.ts";

export type CoverSize = "small" | "tiny";

/**
 * A MongoDB filter for files that are pictures. It matches the files that have a thumbnail, whose size is stored in
 * `smallBytes`, because only readable pictures get a thumbnail.
 */
export const PICTURE_FILTER = { smallBytes: { $exists: true } } as const;

/**
 * Returns a function that builds the signed link to a cover picture from the file's id, or returns null if there is no
 * id.
 * @param path the path of the route that serves the signed links, such as `/files`
 */
export async function createCoverLinker(
  { store, now }: { store: { db: Db }; now: Date },
  path: string,
  size: CoverSize,
): Promise<(fileId: string | undefined) => string | null> {
  const secret = await loadFileSecret(store.db);
  return (id) =>
    id
      ? `/api/v1${path}/${createFileToken(secret, id, size === "tiny" ? size : true, now)}`
      : null;
}

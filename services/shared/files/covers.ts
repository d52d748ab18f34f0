/** The first picture of each thing in a list. */
import type { Db } from "mongodb";
import { fileSecret, fileToken } from "./links.ts";

export type CoverSize = "small" | "tiny";

/** Only files that could be read as pictures have a thumbnail. */
export const IS_PICTURE = { smallBytes: { $exists: true } } as const;

/**
 * @param path of the route that accepts the token
 * @returns a function that gives the link to a picture by its id, and null for none
 */
export async function linkCovers(
  { store, now }: { store: { db: Db }; now: Date },
  path: string,
  size: CoverSize,
): Promise<(fileId: string | undefined) => string | null> {
  const secret = await fileSecret(store.db);
  return (id) =>
    id
      ? `/api/v1${path}/${fileToken(secret, id, size === "tiny" ? size : true, now)}`
      : null;
}

import type { Db } from "mongodb";
import { type CoverSize, createCoverLinker, PICTURE_FILTER } from "#shared/files/covers";
import { files } from "../repository.ts";
import { FILE_LINK_PATH } from "./files.ts";

/**
 * Adds `coverUrl`, a link to the first picture, to each post. All pictures are found with one query. The function takes
 * responses instead of stored posts, because the response for a hidden or removed post lists no files, and so gets no
 * cover.
 */
export async function addCovers<T extends { files: readonly { id: string }[] }>(
  context: { store: { db: Db }; now: Date },
  views: readonly T[],
  size: CoverSize,
): Promise<(T & { coverUrl: string | null })[]> {
  const ids = views.flatMap((view) => view.files.map(({ id }) => id));
  const [buildCoverUrl, pictureIds] = await Promise.all([
    createCoverLinker(context, FILE_LINK_PATH, size),
    files(context.store.db).distinct("_id", { _id: { $in: ids }, ...PICTURE_FILTER }),
  ]);
  return views.map((view) => ({
    ...view,
    coverUrl: buildCoverUrl(view.files.find(({ id }) => pictureIds.includes(id))?.id),
  }));
}

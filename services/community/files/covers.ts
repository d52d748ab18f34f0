import type { Db } from "mongodb";
import { type CoverSize, createCoverLinker, PICTURE_FILTER } from "#shared/files/covers";
import { files } from "../repository.ts";
import { FILE_LINK_PATH } from "./files.ts";

/**
 * Returns the posts with an added `coverUrl`, a link to each post's first picture. One query finds all pictures. The
 * input is the posts' API responses, not the stored posts: if the caller may not read a post, its response lists no
 * files, so that post gets no cover picture.
 */
export async function addCoverUrls<T extends { files: readonly { id: string }[] }>(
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

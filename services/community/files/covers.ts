import type { Db } from "mongodb";
import { type CoverSize, IS_PICTURE, linkCovers } from "#shared/files/covers";
import { files } from "../repository.ts";
import { LINKS } from "./files.ts";

/** Adds each post's first picture, with one query. It takes views, because a placeholder has no files. */
export async function addCovers<T extends { files: readonly { id: string }[] }>(
  context: { store: { db: Db }; now: Date },
  views: readonly T[],
  size: CoverSize,
): Promise<(T & { coverUrl: string | null })[]> {
  const ids = views.flatMap((view) => view.files.map(({ id }) => id));
  const [link, pictures] = await Promise.all([
    linkCovers(context, LINKS, size),
    files(context.store.db).distinct("_id", { _id: { $in: ids }, ...IS_PICTURE }),
  ]);
  return views.map((view) => ({
    ...view,
    coverUrl: link(view.files.find(({ id }) => pictures.includes(id))?.id),
  }));
}

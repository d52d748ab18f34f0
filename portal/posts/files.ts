/** The files of posts, comments and messages. */
import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import { api, type Post } from "../api/api.ts";
import type { Shown } from "../photos/gallery.tsx";
import type { Photos } from "../photos/picker.tsx";

type WithFiles = Pick<Post, "files">;

const AT_ONCE = 100;

/** @returns the value for `fileIds` */
export async function upload(photos: Photos): Promise<string[] | undefined> {
  const files = await photos.send((file) => api.post("/files", { file }));
  return files.length > 0 ? files.map(({ id }) => id) : undefined;
}

async function linksTo(
  ids: string[],
): Promise<Pick<Shown, "id" | "url" | "thumbnailUrl">[]> {
  if (ids.length === 0) return [];
  const { items } = await api.post("/file-links", {
    body: { ids: ids.slice(0, AT_ONCE) },
  });
  return [...items, ...(await linksTo(ids.slice(AT_ONCE)))];
}

/** Asks for the links of all these texts together. @returns a function that gives the files of one of them */
export function useFiles(texts: readonly WithFiles[] = []): (text: WithFiles) => Shown[] {
  const ids = texts.flatMap(({ files }) => files.map(({ id }) => id));
  const { data = [] } = useQuery({
    queryKey: ["/file-links", ids],
    queryFn: () => linksTo(ids),
    placeholderData: keepPreviousData,
  });
  return ({ files }) =>
    files.flatMap((file) =>
      data.filter(({ id }) => id === file.id).map((link) => ({ ...file, ...link })),
    );
}

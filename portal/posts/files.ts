/** Uploads the files that are attached to posts, comments and messages, and loads their links. */

import { keepPreviousData, useQuery } from "@tanstack/preact-query";
import { api, type Post } from "../api/api.ts";
import { toDescriptionName } from "../photos/descriptions.tsx";
import type { GalleryFile } from "../photos/gallery.tsx";
import type { PhotoSelection } from "../photos/picker.tsx";
import type { FormValues } from "../ui/form.tsx";

type WithFiles = Pick<Post, "files">;

const MAX_IDS_PER_REQUEST = 100;

/**
 * Uploads the photos, with their descriptions from the form's `values`.
 * @returns their ids for a request's `fileIds`, or undefined if there are no photos
 */
export async function uploadPhotos(
  photos: PhotoSelection,
  values?: FormValues,
): Promise<string[] | undefined> {
  const files = await photos.uploadAll((file, { key }) => {
    const description = values?.optional(toDescriptionName(key));
    // A description can't be changed later, so the photo with another description is another part.
    return description
      ? api.post("/files", { query: { description }, file, part: key + description })
      : api.post("/files", { file, part: key });
  });
  return files.length > 0 ? files.map(({ id }) => id) : undefined;
}

async function loadFileLinks(
  ids: string[],
): Promise<Pick<GalleryFile, "id" | "url" | "thumbnailUrl">[]> {
  if (ids.length === 0) return [];
  const { items } = await api.post("/file-links", {
    body: { ids: ids.slice(0, MAX_IDS_PER_REQUEST) },
  });
  return [...items, ...(await loadFileLinks(ids.slice(MAX_IDS_PER_REQUEST)))];
}

/**
 * Loads the links to the files of several posts, comments or messages at once.
 * @returns a function that returns the files of one of these records, with their links
 */
export function useFiles(
  records: readonly WithFiles[] = [],
): (record: WithFiles) => GalleryFile[] {
  const ids = records.flatMap(({ files }) => files.map(({ id }) => id));
  const { data = [] } = useQuery({
    queryKey: ["/file-links", ids],
    queryFn: () => loadFileLinks(ids),
    placeholderData: keepPreviousData,
  });
  return ({ files }) =>
    files.flatMap((file) =>
      data.filter(({ id }) => id === file.id).map((link) => ({ ...file, ...link })),
    );
}

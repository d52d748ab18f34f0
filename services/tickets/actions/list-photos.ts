import { implement } from "#shared/domain/implement";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { attachments, FILE_LINK_PATH } from "../attachments.ts";
import { buildFilterWithDuplicates } from "../repository.ts";

export const listPhotos = implement(
  "tickets.listPhotos",
  async ({ params, store: { db }, now }) => {
    const files = await attachments(db)
      .find(await buildFilterWithDuplicates(db, params.id))
      .sort({ _id: 1 })
      .toArray();
    const links = createFileLinker(FILE_LINK_PATH, await loadFileSecret(db), now);
    return {
      items: files
        .filter(({ type }) => type.startsWith("image/"))
        .map((file) => ({
          id: file._id,
          name: file.name,
          type: file.type,
          ...links(file._id, file),
        })),
    };
  },
);

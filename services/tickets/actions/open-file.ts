import { implement } from "#shared/domain/implement";
import { FileLinkError } from "#shared/files/errors";
import { loadFileSecret, readFileToken } from "#shared/files/links";
import { serveFile } from "#shared/files/serve";

import { attachments } from "../attachments.ts";

export const openFile = implement("tickets.openFile", async (context) => {
  const { params, store, now } = context;
  const { id, thumbnail: isThumbnail } = readFileToken(
    await loadFileSecret(store.db),
    params.token,
    now,
  );
  const file = await attachments(store.db).findOne({ _id: id });
  if (!file) throw new FileLinkError();
  return serveFile(context, id, file, { thumbnail: isThumbnail, shared: true });
});

import { identity, mapPage } from "#backbone/contracts";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { findPage } from "#shared/mongo/find-page";
import { attachments, FILE_LINK_PATH, viewAttachment } from "../attachments.ts";
import { buildAttachmentsFilter } from "../repository.ts";

export const listAttachments = implement("tickets.listAttachments", async (context) => {
  const { params, actor, store, now } = context;
  const filter = await buildAttachmentsFilter(store.db, params.id, actor);
  const page = await findPage(attachments(store.db), filter, params, identity);
  const names = await loadNames(context, {
    people: page.items.map(({ uploaderId }) => uploaderId),
  });
  const links = createFileLinker(FILE_LINK_PATH, await loadFileSecret(store.db), now);
  return mapPage(page, (attachment) => viewAttachment(attachment, names, links));
});

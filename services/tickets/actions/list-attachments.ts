import { identity, mapPage } from "#backbone/contracts";
import { namesOf } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { fileSecret, linksOf } from "#shared/files/links";
import { findPage } from "#shared/mongo/find-page";
import { attachments, LINKS, viewAttachment } from "../attachments.ts";
import { filterAttachments } from "../repository.ts";

export const listAttachments = implement("tickets.listAttachments", async (context) => {
  const { params, actor, store, now } = context;
  const filter = await filterAttachments(store.db, params.id, actor);
  const page = await findPage(attachments(store.db), filter, params, identity);
  const names = await namesOf(context, {
    people: page.items.map(({ uploaderId }) => uploaderId),
  });
  const links = linksOf(LINKS, await fileSecret(store.db), now);
  return mapPage(page, (attachment) => viewAttachment(attachment, names, links));
});

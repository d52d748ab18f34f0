import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { serveFile } from "#shared/files/serve";
import { attachments } from "../attachments.ts";
import { buildAttachmentsFilter } from "../repository.ts";

export const getAttachment = implement("tickets.getAttachment", async (context) => {
  const { params, actor, store } = context;
  const { id: ticketId, attachmentId } = params;
  const filter = await buildAttachmentsFilter(store.db, ticketId, actor);
  const doc = await attachments(store.db).findOne({ _id: attachmentId, ...filter });
  if (!doc) throw new NotFoundError("The attachment");
  return serveFile(context, doc._id, doc);
});

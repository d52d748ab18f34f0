import type { Tx } from "#backbone";
import { MalformedUploadError, newId } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { deleteFileContent, storeFile } from "#shared/files/file";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { readAll } from "#shared/files/stream";
import { canAddWithinLimit } from "#shared/mongo/limits";
import {
  type AttachmentDoc,
  attachments,
  FILE_LINK_PATH,
  MAX_ATTACHMENTS,
  viewAttachment,
} from "../attachments.ts";
import { attach } from "../edits.ts";
import { TooManyAttachmentsError } from "../errors.ts";
import { publishReply } from "../merging/comments.ts";
import { isPhotoReply, updateAwaitsReply } from "../reply-mark.ts";
import { changeTicket, loadVisibleTicket } from "../repository.ts";
import { canWorkOn } from "../rights.ts";

/**
 * Attaches a file to a ticket. The file is stored first, because GridFS does not support transactions. A transaction
 * then writes the attachment document, which makes the file visible.
 */
export const createAttachment = implement("tickets.createAttachment", async (context) => {
  const { params, actor, ifMatch, store, now, upload } = context;
  const { id: ticketId, sha256 } = params;
  if (!upload || !sha256) throw new MalformedUploadError();
  const { buildingId } = await loadVisibleTicket(store.db, ticketId, actor);
  const names = await loadNames(context, { people: [actor.userId] });
  const links = createFileLinker(FILE_LINK_PATH, await loadFileSecret(store.db), now);
  const _id = newId();
  try {
    const file = await storeFile(store.db, _id, params.name, await readAll(upload));
    const versionFields = { version: 1, createdAt: now, updatedAt: now };
    const doc: AttachmentDoc = {
      _id,
      ticketId,
      uploaderId: actor.userId,
      ...(params.toFormerReporter &&
        isStaffOf(actor, buildingId) && { toFormerReporter: true }),
      ...file,
      ...versionFields,
    };
    const insert = async (tx: Tx<"tickets">) => {
      const { after } = await changeTicket(
        tx,
        { id: ticketId, actor, ifMatch },
        (ticket) => attach(ticket, tx.now),
        canWorkOn,
      );
      const limit = { collection: attachments, per: { ticketId }, most: MAX_ATTACHMENTS };
      if (!(await canAddWithinLimit(tx, limit)))
        throw new TooManyAttachmentsError(MAX_ATTACHMENTS);
      attachments(tx).later.insertOne(doc);
      if (params.notify) await publishReply(tx, after, doc, actor);
      if (params.notify || after.mergedInto || isPhotoReply(after, tx.now))
        await updateAwaitsReply(tx, after, actor);
      return viewAttachment(doc, names, links);
    };
    return await store.inTransaction(insert, { group: ticketId });
  } catch (error) {
    await deleteFileContent(store.db, _id);
    throw error;
  }
});

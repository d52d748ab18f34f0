import { ForbiddenError, NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { deleteFileContent } from "#shared/files/file";
import { attachments } from "../attachments.ts";
import { loadVisibleTicket } from "../repository.ts";

/**
 * Deletes the attachment document first, and then its file. If the process dies in between, the service deletes the
 * orphaned file at a later start, once the file is more than an hour old.
 */
export const deleteAttachment = implement(
  "tickets.deleteAttachment",
  async ({ params, actor, store }) => {
    const { id: ticketId, attachmentId: _id } = params;
    const { buildingId } = await loadVisibleTicket(store.db, ticketId, actor);
    await store.inTransaction(async (tx) => {
      const attachment = await attachments(tx).findOne({ _id, ticketId });
      if (!attachment) throw new NotFoundError("The attachment");
      if (attachment.uploaderId !== actor.userId && !isStaffOf(actor, buildingId))
        throw new ForbiddenError(
          "Only the person who uploaded it and the building's staff can delete an attachment.",
        );
      await attachments(tx).deleteOne({ _id });
    });
    await deleteFileContent(store.db, _id);
    return {};
  },
);

import { ForbiddenError, NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { deleteFileContent } from "#shared/files/file";
import { attachments } from "../attachments.ts";
import { findVisible } from "../repository.ts";

/** Deletes the attachment first. If the process then dies, the next start deletes the file. */
export const deleteAttachment = implement(
  "tickets.deleteAttachment",
  async ({ params, actor, store }) => {
    const { id: ticketId, attachmentId: _id } = params;
    const { buildingId } = await findVisible(store.db, ticketId, actor);
    await store.inTransaction(async (tx) => {
      const found = await attachments(tx).findOne({ _id, ticketId });
      if (!found) throw new NotFoundError("The attachment");
      if (found.uploaderId !== actor.userId && !isStaffOf(actor, buildingId))
        throw new ForbiddenError(
          "Only the person who uploaded it and the building's staff can delete an attachment.",
        );
      await attachments(tx).deleteOne({ _id });
    });
    await deleteFileContent(store.db, _id);
    return {};
  },
);

import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { loadPeopleById, messages } from "../../repository.ts";
import { findConversation } from "../../texts/access.ts";
import { viewMessage } from "../../views.ts";

/**
 * Lists the messages of a conversation that the caller has sent or received. Messages that were sent during a block are
 * left out, because the caller is not in their `recipientIds`.
 */
export const listMessages = implement(
  "community.listMessages",
  async ({ params, actor, store: { db } }) => {
    const { id, ...request } = params;
    const { userId } = actor;
    await findConversation(db, id, actor);
    const filter = {
      conversationId: id,
      $or: [{ authorId: userId }, { recipientIds: userId }],
    };
    const page = await findPage(messages(db), filter, request, (message) => message);
    const people = await loadPeopleById(
      db,
      page.items.map(({ authorId }) => authorId),
    );
    const isReadable = (status: string, authorId: string | null) =>
      status === "visible" || (status === "hidden" && authorId === userId);
    const items = page.items.map((message) =>
      viewMessage(
        message,
        people,
        isReadable(message.status, message.authorId),
        actor.locale,
      ),
    );
    return { items, nextCursor: page.nextCursor };
  },
);

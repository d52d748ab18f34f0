import type { Db } from "mongodb";
import { checkVersion, excerpt, NotFoundError } from "#backbone/basics";
import { type Actor, buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { overwrite } from "#shared/mongo/save";
import { type PeopleById, viewAuthor } from "../../people/people.ts";
import { conversations, loadPeopleById, messages } from "../../repository.ts";
import { findConversation } from "../../texts/access.ts";
import { type ConversationDoc, markRead, viewConversation } from "../conversations.ts";
import { correctUnreadCounts } from "../unread.ts";

const listParticipantIds = (conversationDocs: readonly ConversationDoc[]) =>
  conversationDocs.flatMap(({ participants }) =>
    participants.map(({ userId }) => userId),
  );

const EXCERPT_LENGTH = 140;

/**
 * Loads an excerpt of the newest message that the user can read in a conversation. Skips removed and hidden messages,
 * and messages that the user did not receive because of a block.
 */
async function loadLastMessage(
  db: Db,
  conversationId: string,
  people: PeopleById,
  { userId, locale }: Actor,
) {
  const message = await messages(db).findOne(
    {
      conversationId,
      status: "visible",
      $or: [{ authorId: userId }, { recipientIds: userId }],
    },
    { sort: { _id: -1 }, hint: { conversationId: 1, _id: -1 } },
  );
  if (!message) return {};
  const { authorId: senderId, authorName: senderName } = viewAuthor(
    message,
    people,
    locale,
  );
  return {
    lastMessage: { senderId, senderName, excerpt: excerpt(message.body, EXCERPT_LENGTH) },
  };
}

export const listConversations = implement(
  "community.listConversations",
  async ({ params, actor, store: { db } }) => {
    const { userId } = actor;
    const buildingIds = buildingsOf(actor, "visit");
    const filter = {
      participants: { $elemMatch: { userId, left: false } },
      ...(buildingIds !== "all" && { buildingId: { $in: buildingIds } }),
    };
    const page = await findPage(
      conversations(db),
      filter,
      params,
      (conversation) => conversation,
      {
        key: "activity",
      },
    );
    const people = await loadPeopleById(db, listParticipantIds(page.items));
    const correctedConversations = await correctUnreadCounts(db, page.items, userId);
    const items = correctedConversations.map(async (conversation) => ({
      ...viewConversation(conversation, people, userId, actor.locale),
      ...(await loadLastMessage(db, conversation._id, people, actor)),
    }));
    return { ...page, items: await Promise.all(items) };
  },
);

export const getConversation = implement(
  "community.getConversation",
  async ({ params, actor, store: { db } }) => {
    const conversation = await findConversation(db, params.id, actor);
    const [correctedConversation = conversation] = await correctUnreadCounts(
      db,
      [conversation],
      actor.userId,
    );
    return viewConversation(
      correctedConversation,
      await loadPeopleById(db, listParticipantIds([conversation])),
      actor.userId,
      actor.locale,
    );
  },
);

export const readConversation = implement(
  "community.readConversation",
  async ({ params, actor, ifMatch, store }) => {
    const { id, upTo } = params;
    const { userId } = actor;
    const conversation = await findConversation(store.db, id, actor);
    const people = await loadPeopleById(store.db, listParticipantIds([conversation]));
    return store.inTransaction(async (tx) => {
      const before = await conversations(tx).findOne({ _id: id });
      if (!before) throw new NotFoundError("The conversation");
      checkVersion(before, ifMatch);
      const laterMessages = {
        conversationId: id,
        recipientIds: userId,
        _id: { $gt: upTo ?? "" },
      };
      const unread =
        upTo === undefined ? 0 : await messages(tx).countDocuments(laterMessages);
      const after = markRead(before, userId, unread, tx.now);
      await overwrite(tx, conversations, after);
      const [corrected = after] = await correctUnreadCounts(store.db, [after], userId);
      return viewConversation(corrected, people, userId, actor.locale);
    });
  },
);

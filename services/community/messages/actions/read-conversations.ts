import type { Db } from "mongodb";
import { checkVersion, excerpt, NotFoundError } from "#backbone/basics";
import { buildingsOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { overwrite } from "#shared/mongo/save";
import { type Directory, viewAuthor } from "../../people/people.ts";
import { conversations, directoryOf, messages } from "../../repository.ts";
import { findConversation } from "../../texts/access.ts";
import { type ConversationDoc, viewConversation, withRead } from "../conversations.ts";
import { withoutRemoved } from "../unread.ts";

const peopleIn = (found: readonly ConversationDoc[]) =>
  found.flatMap(({ participants }) => participants.map(({ userId }) => userId));

const EXCERPT_LENGTH = 140;

/** Skips messages that are removed or hidden, and those that a block has kept from the reader. */
async function loadLastMessage(
  db: Db,
  conversationId: string,
  people: Directory,
  userId: string,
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
  const { authorId: senderId, authorName: senderName } = viewAuthor(message, people);
  return {
    lastMessage: { senderId, senderName, excerpt: excerpt(message.body, EXCERPT_LENGTH) },
  };
}

export const listConversations = implement(
  "community.listConversations",
  async ({ params, actor, store: { db } }) => {
    const { userId } = actor;
    const mine = buildingsOf(actor, "visit");
    const filter = {
      participants: { $elemMatch: { userId, left: false } },
      ...(mine !== "all" && { buildingId: { $in: mine } }),
    };
    const page = await findPage(conversations(db), filter, params, (one) => one, {
      key: "activity",
    });
    const people = await directoryOf(db, peopleIn(page.items));
    const shown = await withoutRemoved(db, page.items, userId);
    const items = shown.map(async (conversation) => ({
      ...viewConversation(conversation, people, userId),
      ...(await loadLastMessage(db, conversation._id, people, userId)),
    }));
    return { ...page, items: await Promise.all(items) };
  },
);

export const getConversation = implement(
  "community.getConversation",
  async ({ params, actor, store: { db } }) => {
    const found = await findConversation(db, params.id, actor);
    const [shown = found] = await withoutRemoved(db, [found], actor.userId);
    return viewConversation(
      shown,
      await directoryOf(db, peopleIn([found])),
      actor.userId,
    );
  },
);

export const readConversation = implement(
  "community.readConversation",
  async ({ params, actor, ifMatch, store }) => {
    const { id, upTo } = params;
    const { userId } = actor;
    const known = await findConversation(store.db, id, actor);
    const people = await directoryOf(store.db, peopleIn([known]));
    const read = await store.inTransaction(async (tx) => {
      const old = await conversations(tx).findOne({ _id: id });
      if (!old) throw new NotFoundError("The conversation");
      checkVersion(old, ifMatch);
      const later = {
        conversationId: id,
        recipientIds: userId,
        _id: { $gt: upTo ?? "" },
      };
      const unread = upTo === undefined ? 0 : await messages(tx).countDocuments(later);
      const next = withRead(old, userId, unread, tx.now);
      await overwrite(tx, conversations, next);
      return next;
    });
    const [shown = read] = await withoutRemoved(store.db, [read], userId);
    return viewConversation(shown, people, userId);
  },
);

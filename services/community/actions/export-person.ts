import { implement } from "#shared/domain/implement";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { linkReadableFiles } from "../files/access.ts";
import { FILE_LINK_PATH, toAttachedFile } from "../files/files.ts";
import { viewBlock, viewConversation } from "../messages/conversations.ts";
import { mayRead } from "../model.ts";
import { viewFlag } from "../moderation/moderation.ts";
import {
  blocks,
  cases,
  comments,
  conversations,
  files,
  flags,
  loadPeopleById,
  loadViewer,
  messages,
  posts,
  readReceipts,
  revisions,
  silences,
} from "../repository.ts";
import { viewComment, viewMessage, viewPost, viewRevision } from "../views.ts";
import { viewSilence } from "../writing-limits/silence.ts";

/**
 * Exports everything that the person has written, including hidden texts, and the visible messages that they have
 * received. It does not say who has reported their texts.
 */
export const exportPerson = implement(
  "community.exportPerson",
  async ({ params: { userId }, store: { db }, call, now }) => {
    const byAuthor = { authorId: userId };
    const oldestFirst = { sort: { _id: 1 } } as const;
    const [
      ownPosts,
      ownComments,
      ownRevisions,
      sentMessages,
      receivedMessages,
      ownConversations,
      ownFlags,
      ownBlocks,
      ownReadReceipts,
      ownSilences,
      ownFiles,
      casesWithNotes,
    ] = await Promise.all([
      posts(db).find(byAuthor, oldestFirst).toArray(),
      comments(db).find(byAuthor, oldestFirst).toArray(),
      revisions(db).find(byAuthor, oldestFirst).toArray(),
      messages(db).find(byAuthor, oldestFirst).toArray(),
      messages(db)
        .find({ recipientIds: userId, status: "visible" }, oldestFirst)
        .toArray(),
      conversations(db).find({ "participants.userId": userId }, oldestFirst).toArray(),
      flags(db).find({ reporterId: userId }, oldestFirst).toArray(),
      blocks(db).find({ blockerId: userId }, oldestFirst).toArray(),
      readReceipts(db).find({ userId }, oldestFirst).toArray(),
      silences(db).find({ userId }, oldestFirst).toArray(),
      files(db).find({ ownerId: userId }, oldestFirst).toArray(),
      cases(db).find(byAuthor, oldestFirst).toArray(),
    ]);
    const participantIds = ownConversations.flatMap(({ participants }) =>
      participants.map((participant) => participant.userId),
    );
    const people = await loadPeopleById(db, [
      userId,
      ...participantIds,
      ...receivedMessages.map(({ authorId }) => authorId),
      ...ownBlocks.map(({ blockedId }) => blockedId),
    ]);
    const viewer = await loadViewer(db, await call("iam.getActor", { userId }), call);
    const links = await linkReadableFiles(db, ownFiles, viewer, now);
    // The files of a person's own texts stay theirs after a move-out. Those of announcements are the building's.
    const availableIds = new Set(
      [
        ...ownPosts.filter(({ kind = "post" }) => kind === "post"),
        ...ownComments,
        ...sentMessages,
      ]
        .filter((doc) => mayRead(doc, viewer.actor))
        .flatMap((doc) => doc.files ?? [])
        .map(({ id }) => id),
    ).union(new Set(links.map(({ id }) => id)));
    const buildLinks = createFileLinker(FILE_LINK_PATH, await loadFileSecret(db), now);
    return {
      posts: ownPosts.map((doc) => viewPost(doc, people, true)),
      comments: ownComments.map((doc) => viewComment(doc, people, true)),
      revisions: ownRevisions.map(viewRevision),
      messages: sentMessages.map((doc) => viewMessage(doc, people, true)),
      receivedMessages: receivedMessages.map((doc) => viewMessage(doc, people, true)),
      conversations: ownConversations.map((doc) => viewConversation(doc, people, userId)),
      flags: ownFlags.map(viewFlag),
      moderatorNotes: casesWithNotes.map(({ contentId, noteForAuthor = "" }) => ({
        contentId,
        note: noteForAuthor,
      })),
      blocks: ownBlocks.map((doc) => viewBlock(doc, people)),
      files: ownFiles.map((file) => ({
        ...toAttachedFile(file),
        url: availableIds.has(file._id) ? buildLinks(file._id, file).url : null,
      })),
      silences: ownSilences.map(viewSilence(people)),
      reads: ownReadReceipts.map(({ postId, at }) => ({ postId, at: at.toISOString() })),
    };
  },
);

import { implement } from "#shared/domain/implement";
import { viewBlock, viewConversation } from "../messages/conversations.ts";
import { viewFlag } from "../moderation/moderation.ts";
import {
  blocks,
  comments,
  conversations,
  directoryOf,
  files,
  flags,
  messages,
  posts,
  reads,
  revisions,
  silences,
} from "../repository.ts";
import { viewComment, viewMessage, viewPost, viewRevision } from "../views.ts";
import { viewSilence } from "../writing-limits/silence.ts";

/**
 * Everything the person has written, including hidden texts. Conversations include the participants, but not their
 * messages.
 */
export const exportPerson = implement(
  "community.exportPerson",
  async ({ params: { userId }, store: { db } }) => {
    const written = { authorId: userId };
    const sorted = { sort: { _id: 1 } } as const;
    const [
      ownPosts,
      ownComments,
      earlier,
      sent,
      talks,
      reported,
      blocked,
      read,
      silenced,
      sentFiles,
    ] = await Promise.all([
      posts(db).find(written, sorted).toArray(),
      comments(db).find(written, sorted).toArray(),
      revisions(db).find(written, sorted).toArray(),
      messages(db).find(written, sorted).toArray(),
      conversations(db).find({ "participants.userId": userId }, sorted).toArray(),
      flags(db).find({ reporterId: userId }, sorted).toArray(),
      blocks(db).find({ blockerId: userId }, sorted).toArray(),
      reads(db).find({ userId }, sorted).toArray(),
      silences(db).find({ userId }, sorted).toArray(),
      files(db).find({ ownerId: userId }, sorted).toArray(),
    ]);
    const met = talks.flatMap(({ participants }) =>
      participants.map((one) => one.userId),
    );
    const people = await directoryOf(db, [
      userId,
      ...met,
      ...blocked.map(({ blockedId }) => blockedId),
    ]);
    return {
      posts: ownPosts.map((doc) => viewPost(doc, people, true)),
      comments: ownComments.map((doc) => viewComment(doc, people, true)),
      revisions: earlier.map(viewRevision),
      messages: sent.map((doc) => viewMessage(doc, people, true)),
      conversations: talks.map((doc) => viewConversation(doc, people, userId)),
      flags: reported.map(viewFlag),
      blocks: blocked.map((doc) => viewBlock(doc, people)),
      files: sentFiles.map(({ _id: id, name, type, bytes }) => ({
        id,
        name,
        type,
        bytes,
      })),
      silences: silenced.map(viewSilence(people)),
      reads: read.map(({ postId, at }) => ({ postId, at: at.toISOString() })),
    };
  },
);

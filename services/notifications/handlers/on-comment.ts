/** Notifications about comments and messages. community already excludes blocked people. */

import type { HandlersOf, Tx } from "#backbone";
import { excerpt } from "#backbone/basics";
import { findBuilding, managersOf } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";
import type { SubjectType } from "../withdrawal/subject-access.ts";

const EXCERPT = 200;
const about = (type: SubjectType, id: string) => ({ type, id });

/** null: the person is unknown or has left. */
async function nameOf(tx: Tx<"notifications">, userId: string): Promise<string | null> {
  return (await findPerson(tx, userId))?.displayName || null;
}

export const onComment = {
  "comment.created": async (event, tx) => {
    const {
      commentId,
      postId,
      postAuthorId,
      postTitle: title,
      authorId,
      body,
    } = event.payload;
    const variables = {
      name: await nameOf(tx, authorId),
      title,
      text: excerpt(body, EXCERPT),
    };
    await notify(tx, event, {
      to: [postAuthorId],
      except: authorId,
      template: "comment_created",
      variables,
      namedId: authorId,
      commentId,
      subject: about("post", postId),
    });
  },
  "mention.created": async (event, tx) => {
    const {
      contentType,
      contentId,
      postId,
      postTitle: title,
      authorId,
      userIds,
    } = event.payload;
    const comment = contentType === "comment" ? { commentId: contentId } : {};
    await notify(tx, event, {
      to: userIds,
      except: authorId,
      template: "mention_created",
      variables: { name: await nameOf(tx, authorId), title },
      ...comment,
      namedId: authorId,
      subject: about("post", postId),
    });
  },
  "message.sent": async (event, tx) => {
    const { messageId, conversationId, senderId, recipientIds, body } = event.payload;
    const variables = { name: await nameOf(tx, senderId), text: excerpt(body, EXCERPT) };
    await notify(tx, event, {
      to: recipientIds,
      except: senderId,
      template: "message_sent",
      variables,
      namedId: senderId,
      messageId,
      subject: about("conversation", conversationId),
    });
  },
  "moderation_case.created": async (event, tx) => {
    const { caseId, buildingId, contentType, source } = event.payload;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
      template: "moderation_case_created",
      variables: { contentType, source },
      subject: about("moderation_case", caseId),
    });
  },
  "silence.created": async (event, tx) => {
    const { userId, buildingId, until, reason } = event.payload;
    const timeZone = (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";
    const variables = { until, reason, timeZone };
    await notify(tx, event, {
      to: [userId],
      template: "silenced",
      variables,
      subject: about("building", buildingId),
    });
  },
} satisfies HandlersOf<"notifications">;

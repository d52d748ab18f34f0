/**
 * Notifies people of comments, mentions and messages. For mentions and messages, the community service has already left
 * blocked people out of the recipients.
 */

import type { HandlersOf, Tx } from "#backbone";
import { excerpt } from "#backbone/basics";
import { findBuilding, findManagers } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";
import type { SubjectType } from "../withdrawal/subject-access.ts";

const MAX_EXCERPT_LENGTH = 200;
const toSubject = (type: SubjectType, id: string) => ({ type, id });

/** Returns a user's display name, or null if the user is unknown or has deleted their account. */
async function findDisplayName(
  tx: Tx<"notifications">,
  userId: string,
): Promise<string | null> {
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
      name: await findDisplayName(tx, authorId),
      title,
      text: excerpt(body, MAX_EXCERPT_LENGTH),
    };
    await notify(tx, event, {
      to: [postAuthorId],
      except: authorId,
      template: "comment_created",
      variables,
      namedId: authorId,
      commentId,
      subject: toSubject("post", postId),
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
      variables: { name: await findDisplayName(tx, authorId), title },
      ...comment,
      titleBy: contentType === "post" ? authorId : null,
      namedId: authorId,
      subject: toSubject("post", postId),
    });
  },
  "message.sent": async (event, tx) => {
    const { messageId, conversationId, senderId, recipientIds, body } = event.payload;
    const variables = {
      name: await findDisplayName(tx, senderId),
      text: excerpt(body, MAX_EXCERPT_LENGTH),
    };
    await notify(tx, event, {
      to: recipientIds,
      except: senderId,
      template: "message_sent",
      variables,
      namedId: senderId,
      messageId,
      subject: toSubject("conversation", conversationId),
    });
  },
  "moderation_case.created": async (event, tx) => {
    const { caseId, buildingId, contentType, source } = event.payload;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "moderation_case_created",
      variables: { contentType, source },
      subject: toSubject("moderation_case", caseId),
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
      subject: toSubject("building", buildingId),
    });
  },
} satisfies HandlersOf<"notifications">;

import Type from "typebox";
import { listHoldingsAction } from "#shared/access/holdings-contract";
import { type ActionsOf, defineContract, type EventsOf } from "#shared/contract";
import { exportPerson, Id, Time } from "#shared/fields";
import { ExportedFileUrl } from "#shared/files/file-links";
import { events } from "./contract-events.ts";
import { FilesSchema, fileActions } from "./files/contract.ts";
import { messageActions } from "./messages/contract.ts";
import { moderationActions } from "./moderation/contract.ts";
import { peopleActions } from "./people/contract.ts";
import { postActions } from "./posts/contract.ts";
import {
  BlockSchema,
  CaseInQueueSchema,
  CaseSchema,
  CommentSchema,
  ConversationSchema,
  FeedItemSchema,
  FlagSchema,
  MemberSchema,
  MessageSchema,
  PostSchema,
  RevisionSchema,
} from "./schemas.ts";
import { caseStates, contentStates, flagStates } from "./states.ts";
import { SilenceSchema, silenceActions } from "./writing-limits/contract.ts";

export const community = defineContract({
  service: "community",
  summary:
    "Posts, comments and messages of a building's residents, and their moderation.",
  processing: {
    purpose: "Neighbours and managers communicate with each other.",
    afterDeletion:
      "Their posts and comments, with a former resident as the author. Their messages and the titles of their conversations remain visible to the recipients.",
    expires: {
      silences: {
        what: "members who may not write for a time",
        period: "until that time ends",
      },
      voices: {
        what: "how much somebody has written in a day",
        period: "1 day after the last text",
      },
    },
  },
  schemas: {
    Post: PostSchema,
    FeedItem: FeedItemSchema,
    PostComment: CommentSchema,
    Revision: RevisionSchema,
    Flag: FlagSchema,
    ModerationCase: CaseSchema,
    ModerationCaseInQueue: CaseInQueueSchema,
    Conversation: ConversationSchema,
    Message: MessageSchema,
    Block: BlockSchema,
    Member: MemberSchema,
  },
  events,
  whilePaused:
    "The results of moderation are not applied, and changes of names, roles and residents do not reach the feed and the conversations.",
  consumes: [
    "ai.moderation_result",
    "ai.summary_ready",
    "user.created",
    "user.updated",
    "user.role_changed",
    "user.deleted",
    "residency.created",
    "resident.verified",
    "resident.unverified",
  ],
  states: {
    "a post, comment or message": contentStates,
    "a moderation case": caseStates,
    "a flag": flagStates,
  },
  actions: {
    ...postActions,
    ...moderationActions,
    ...silenceActions,
    ...fileActions,
    ...messageActions,
    ...peopleActions,
    listHoldings: listHoldingsAction,
    exportPerson: exportPerson({
      posts: Type.Array(PostSchema),
      comments: Type.Array(CommentSchema),
      revisions: Type.Array(RevisionSchema),
      messages: Type.Array(MessageSchema),
      receivedMessages: Type.Array(MessageSchema),
      conversations: Type.Array(ConversationSchema),
      flags: Type.Array(FlagSchema),
      moderatorNotes: Type.Array(Type.Object({ contentId: Id, note: Type.String() })),
      blocks: Type.Array(BlockSchema),
      files: Type.Array(
        Type.Object({ ...FilesSchema.items.properties, url: ExportedFileUrl }),
      ),
      silences: Type.Array(SilenceSchema),
      reads: Type.Array(Type.Object({ postId: Id, at: Time })),
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof community> {}
  interface ActionTypes extends ActionsOf<typeof community> {}
}

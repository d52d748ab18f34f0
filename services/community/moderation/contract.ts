/** Declares the actions with which members report posts, comments and messages, and managers decide about the reports. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { byId, command, creation, described, Id, oneOf, text } from "#shared/fields";
import {
  CaseInQueueSchema,
  CaseSchema,
  CaseStatusSchema,
  FlagReasonSchema,
  FlagSchema,
} from "../schemas.ts";

const FlagParams = { id: Id, reason: FlagReasonSchema, note: Type.Optional(text(1_000)) };
const declareFlagAction = (contentType: string) =>
  action({
    summary: `Report a ${contentType}. It is hidden until a moderator decides if the reports have enough weight`,
    access: "user",
    params: FlagParams,
    result: FlagSchema,
    rest: creation(`/${contentType}s/{id}/flags`, "/flags/{id}", { perMinute: 30 }),
  });

export const moderationActions = {
  flagPost: declareFlagAction("post"),
  flagComment: declareFlagAction("comment"),
  flagMessage: declareFlagAction("message"),
  listFlags: action({
    summary: "List the caller's reports and their results",
    access: "user",
    params: pagingParams,
    result: pageOf(FlagSchema),
    rest: { method: "GET", path: "/flags" },
  }),
  getFlag: action({
    summary: "Show one of the caller's reports",
    access: "user",
    params: byId,
    result: FlagSchema,
    rest: { method: "GET", path: "/flags/{id}" },
  }),
  listCases: action({
    summary: "List moderation cases with their content, newest first",
    access: "manager",
    params: {
      buildingId: Type.Optional(Id),
      status: Type.Optional(CaseStatusSchema),
      ...pagingParams,
    },
    result: pageOf(CaseInQueueSchema),
    rest: { method: "GET", path: "/moderation/cases" },
  }),
  decideCase: action({
    summary:
      "Decide a moderation case: `approved` shows the content, `rejected` keeps it hidden, and `removed` deletes it permanently",
    access: "manager",
    params: {
      id: Id,
      decision: oneOf("approved", "rejected", "removed"),
      note: Type.Optional(described(text(1_000), "A note that only managers read.")),
      noteForAuthor: Type.Optional(
        described(text(1_000), "Tells the author why the text is hidden or removed."),
      ),
    },
    result: CaseSchema,
    rest: command("/moderation/cases/{id}/decision"),
  }),
  undoRejection: action({
    summary:
      "Undo the decision `rejected`: the content is shown again, and the case becomes `approved`",
    access: "manager",
    params: byId,
    result: CaseSchema,
    rest: command("/moderation/cases/{id}/undo"),
  }),
};

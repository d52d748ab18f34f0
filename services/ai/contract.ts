import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import {
  type ActionsOf,
  action,
  defineContract,
  type EventsOf,
  event,
  olderVersion,
  versionedEvent,
} from "#shared/contract";
import { DANGERS } from "#shared/danger/kinds";
import {
  command,
  described,
  exportPerson,
  Id,
  line,
  nullable,
  oneOf,
  Time,
  text,
} from "#shared/fields";
import { metrics } from "./contract-metrics.ts";
import { settings } from "./contract-settings.ts";

export const SubjectTypeSchema = oneOf("ticket", "post", "comment", "message");
const SubjectSchema = Type.Object({ type: SubjectTypeSchema, id: Id });
/**
 * The types of text that are moderated. These include the marketplace's listings and reviews, which are never
 * summarised.
 */
const ModeratedTypeSchema = oneOf(
  "ticket",
  "post",
  "comment",
  "message",
  "listing",
  "review",
);
const ModeratedSubjectSchema = Type.Object({ type: ModeratedTypeSchema, id: Id });
const DangerSchema = oneOf(...DANGERS, "other");
const Score = Type.Number({ minimum: 0, maximum: 1 });

const ModerationSchema = Type.Object({
  flagged: Type.Boolean(),
  categories: Type.Array(Type.String()),
  scores: Type.Record(Type.String(), Score),
});
const TriageSchema = Type.Object({
  category: Type.String(),
  priority: Type.String(),
  confidence: Score,
  because: Type.Array(Type.String(), {
    description: "Words in the text that led to the result.",
  }),
});
/** A ticket's suggested category and priority, as the API returns them. */
const TriageViewSchema = Type.Object({
  ...TriageSchema.properties,
  sure: Type.Boolean({
    description:
      "False if the confidence is below 0.6, so that the category is only a guess. A person should check it before anybody acts on it.",
  }),
  danger: Type.Optional(
    described(
      DangerSchema,
      "The kind of danger that the language model or the AI provider has found in the ticket. It is absent if the built-in rules have found a danger themselves, or if there is none.",
    ),
  ),
});
const providerFields = { provider: Type.String(), model: Type.String() };
const InputHash = Type.String({ description: "SHA-256 of the analysed text." });

const ResultSchema = Type.Object({
  id: Type.String(),
  subject: ModeratedSubjectSchema,
  revision: Type.Integer(),
  task: oneOf("moderation", "triage", "summary"),
  moderation: nullable(ModerationSchema),
  triage: nullable(TriageViewSchema),
  summary: nullable(Type.String()),
  sources: Type.Array(SubjectSchema, {
    description: "Texts that the summary is based on.",
  }),
  ...providerFields,
  inputHash: InputHash,
  createdAt: Time,
});

const SourceSchema = Type.Object({
  type: Type.String(),
  id: Id,
  title: Type.String(),
  snippet: Type.String({ description: "HTML: escaped text with matches in <mark>." }),
});

const moderationFields = {
  revision: Type.Integer(),
  ...ModerationSchema.properties,
  ...providerFields,
  inputHash: InputHash,
};
/** The payload of version 1 of the event `ai.moderation_result`. Its subject can't be a listing or a review. */
const ModerationResultV1 = { subject: SubjectSchema, ...moderationFields };

export const ai = defineContract({
  service: "ai",
  summary: "Moderation, triage and summaries. It advises; people decide.",
  settings,
  metrics,
  processing: {
    purpose:
      "Texts are moderated, summarised and categorised so that people can decide faster.",
    afterDeletion:
      "The analyses of texts that other services keep, except those of private messages.",
    sentTo: [
      {
        who: "the provider of the model",
        what: "texts, with placeholders for the building's address, the names of its present and former members and of its contact list, e-mail addresses, and phone, card and account numbers. Other names and addresses, and other spellings, are not recognised",
        setting: "AI_BASE_URL",
      },
    ],
  },
  schemas: { AiResult: ResultSchema },
  events: {
    "ai.moderation_result": versionedEvent(
      [olderVersion(ModerationResultV1, (payload) => payload)],
      {
        subject: ModeratedSubjectSchema,
        ...moderationFields,
        advisory: Type.Optional(
          Type.Boolean({
            description:
              "True if only the language model has flagged the text. A moderator should then review the text, but it must not be hidden automatically.",
          }),
        ),
      },
    ),
    "ai.danger_found": event({
      ticketId: Id,
      danger: DangerSchema,
      writtenAt: described(
        Time,
        "The time at which the text that reports the danger was written.",
      ),
      ...providerFields,
    }),
    "ai.summary_ready": event({
      subject: SubjectSchema,
      revision: Type.Integer(),
      summary: Type.String(),
      sources: Type.Array(SubjectSchema),
      ...providerFields,
    }),
  },
  whilePaused:
    "New posts, comments, listings and tickets are not moderated, triaged or summarised, and dangers that only the model finds raise no alarm.",
  consumes: [
    "post.created",
    "message.sent",
    "ticket.created",
    "comment.created",
    // An edited text is moderated like a new text. When a post or comment is hidden or removed, the summaries that may
    // quote it are deleted.
    "post.updated",
    "comment.updated",
    "ticket.updated",
    "post.status_changed",
    "comment.status_changed",
    "service.listing_created",
    "service.listing_updated",
    "review.created",
    "ticket_comment.created",
    "user.deleted",
  ],
  actions: {
    listResults: action({
      summary: "List the AI results for something the caller may see",
      access: "user",
      params: {
        subjectType: Type.Optional(ModeratedTypeSchema),
        subjectId: Type.Optional(Id),
        ...pagingParams,
      },
      result: pageOf(ResultSchema),
      rest: { method: "GET", path: "/ai/results" },
    }),
    createSummary: action({
      summary:
        "Summarise a post or ticket with its comments, using only what everybody who sees it may read",
      access: "user",
      params: { type: oneOf("post", "ticket"), id: Id },
      result: ResultSchema,
      rest: { ...command("/ai/summaries"), perMinute: 20 },
    }),
    ask: action({
      summary:
        "Ask a question about a building. The answer uses only what the caller may read, and names its sources",
      access: "user",
      worksWhenRetired: true,
      params: { buildingId: Id, question: line(500) },
      result: Type.Object({
        found: Type.Boolean(),
        answer: Type.String({
          description:
            "The answer as plain text. If no answer was found, the text says so and suggests whom to ask.",
        }),
        sources: Type.Array(SourceSchema),
        ...providerFields,
      }),
      rest: { ...command("/ai/questions"), perMinute: 20 },
    }),
    proposeRequest: action({
      summary:
        "Find the service category for a description, and the details it lacks, before asking a provider",
      access: "user",
      params: { text: text(5_000) },
      result: Type.Object({
        category: Type.String({
          description:
            "The suggested service category, one of those that `GET /listings` uses.",
        }),
        confidence: Score,
        sure: Type.Boolean({
          description:
            "False if the confidence is below 0.6, so that the category is only a guess.",
        }),
        because: Type.Array(Type.String(), {
          description: "Words in the text that led to the result.",
        }),
        questions: Type.Array(Type.String(), {
          description:
            "Questions that a tradesperson is likely to ask about this request. They are in the language of the text: English, German or Ukrainian.",
        }),
        ...providerFields,
      }),
      rest: { ...command("/ai/service-requests"), perMinute: 60 },
    }),
    exportPerson: exportPerson({ results: Type.Array(ResultSchema) }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof ai> {}
  interface ActionTypes extends ActionsOf<typeof ai> {}
}

/**
 * Analyses new and edited texts. The built-in rules run in the handler's transaction, so any abuse or urgency that they
 * find is stored immediately. The language model and the external AI provider are slow, so they run in background jobs.
 */
import type { BatchHandler, HandlersOf, IncomingEvent, Tools, Tx } from "#backbone";
import { buildRecord, typedKeys } from "#backbone/basics";
import type { EventName, PayloadOf } from "#shared/contract";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { ANALYSE, analyseText } from "../analyse.ts";
import {
  CLASSIFY,
  CLASSIFY_COMMENT,
  MODEL_QUEUES,
  type TicketComment,
} from "../classify.ts";
import { storeOutcomes, toInterimOutcomes } from "../judgements.ts";
import { localProvider } from "../local/provider.ts";
import { buildRevisionKey, isSummaryDue, type TextToAnalyse } from "../model.ts";
import { dropSummaries, isAlreadyAnalysed, threads } from "../repository.ts";
import { SUMMARISE, type SummariseJobData } from "../summarise.ts";

type ToAnalysis<K extends EventName> = (
  payload: PayloadOf<K>,
  writtenAt: Date,
) => TextToAnalyse;

type TicketText = Pick<
  PayloadOf<"ticket.updated">,
  | "ticketId"
  | "version"
  | "buildingId"
  | "reporterId"
  | "title"
  | "description"
  | "isDangerDenied"
>;
const fromTicket = (
  {
    ticketId,
    version,
    buildingId,
    reporterId,
    title,
    description,
    isDangerDenied,
  }: TicketText,
  writtenAt: Date,
): TextToAnalyse => ({
  subject: { type: "ticket", id: ticketId },
  revision: version,
  buildingId,
  authorId: reporterId,
  title,
  text: description,
  ...(!isDangerDenied && { writtenAt: writtenAt.toISOString() }),
});
const fromPost: ToAnalysis<"post.created"> = ({
  postId,
  revision,
  buildingId,
  authorId,
  title,
  body,
}) => ({
  subject: { type: "post", id: postId },
  revision,
  buildingId,
  authorId,
  title,
  text: body,
});
const fromComment = ({
  commentId,
  revision,
  buildingId,
  authorId,
  body,
}: PayloadOf<"comment.created">): TextToAnalyse => ({
  subject: { type: "comment", id: commentId },
  revision,
  buildingId,
  authorId,
  title: "",
  text: body,
});
/** The revision is always 1, because messages can't be edited. */
const fromMessage: ToAnalysis<"message.sent"> = ({
  messageId,
  buildingId,
  senderId,
  body,
}) => ({
  subject: { type: "message", id: messageId },
  revision: 1,
  buildingId,
  authorId: senderId,
  title: "",
  text: body,
});

/**
 * The events whose text is always analysed and that need no other handling. Each has a function that extracts the text
 * from the payload.
 */
const ANALYSIS_BY_EVENT = {
  "ticket.created": fromTicket,
  "post.created": fromPost,
  "post.updated": fromPost,
  "message.sent": fromMessage,
} as const;
type TextEvent = keyof typeof ANALYSIS_BY_EVENT;

const toAnalysis = ({
  eventType,
  payload,
  timestamp,
}: IncomingEvent<TextEvent>): TextToAnalyse =>
  (ANALYSIS_BY_EVENT[eventType] as ToAnalysis<TextEvent>)(payload, timestamp);

export async function analyseAll(
  texts: readonly { tx: Tx<"ai">; data: TextToAnalyse }[],
  { deps }: Tools<"ai">,
): Promise<void> {
  const hasProvider = deps.provider !== localProvider;
  const hasModel = deps.encoder.isAvailable();
  const outcomes = [];
  for (const { tx, data } of texts) {
    const job = { key: buildRevisionKey(data), data };
    const lane =
      data.subject.type === "ticket" ? MODEL_QUEUES.tickets : MODEL_QUEUES.others;
    if (hasProvider) await tx.schedule({ ...job, kind: ANALYSE });
    if (hasModel) await tx.schedule({ ...job, kind: CLASSIFY, lane });
    const rulesOutcome = await analyseText(localProvider, data);
    const outcomesToStore =
      hasProvider || hasModel ? toInterimOutcomes(rulesOutcome) : [rulesOutcome];
    outcomes.push(...outcomesToStore.map((outcome) => ({ ...outcome, tx })));
  }
  await storeOutcomes(outcomes);
}

const onText: BatchHandler<TextEvent, "ai"> = {
  ...SHORT_LINGER,
  handleAll: (deliveries, tools) =>
    analyseAll(
      deliveries
        .map(({ event, tx }) => ({ tx, data: toAnalysis(event) }))
        // A private message may be only a photo.
        .filter(({ data }) => data.subject.type !== "message" || data.text !== ""),
      tools,
    ),
};

export const onContent = {
  ...buildRecord(typedKeys(ANALYSIS_BY_EVENT), () => onText),
  "ticket.updated": async ({ payload, timestamp }, tx, tools) => {
    const data = fromTicket(payload, timestamp);
    if (!(await isAlreadyAnalysed(tx, data))) await analyseAll([{ tx, data }], tools);
  },
  "ticket_comment.created": {
    when: ({ authorId, reporterId, isDangerDenied }) =>
      authorId === reporterId && !isDangerDenied,
    handle: async ({ payload: { ticketId, commentId }, timestamp }, tx, { deps }) => {
      if (!deps.encoder.isAvailable()) return;
      const data: TicketComment = {
        ticketId,
        commentId,
        writtenAt: timestamp.toISOString(),
      };
      await tx.schedule({
        kind: CLASSIFY_COMMENT,
        key: commentId,
        lane: MODEL_QUEUES.tickets,
        data,
      });
    },
    ...SHORT_LINGER,
  },
  "comment.updated": async ({ payload }, tx, tools) => {
    await analyseAll([{ tx, data: fromComment(payload) }], tools);
    // The post's summaries may quote the comment's old text, so they are deleted.
    await dropSummaries(tx, { type: "post", id: payload.postId });
  },
  "comment.created": async ({ payload }, tx, tools) => {
    await analyseAll([{ tx, data: fromComment(payload) }], tools);
    const { postId } = payload;
    const threadCounts = threads(tx);
    const thread = await threadCounts.findOneAndUpdate(
      { _id: postId },
      { $inc: { comments: 1 } },
      { upsert: true },
    );
    const commentCount = thread?.comments ?? 0;
    const data: SummariseJobData = { postId };
    if (isSummaryDue(commentCount))
      await tx.schedule({ kind: SUMMARISE, key: `${postId}/${commentCount}`, data });
  },
} satisfies HandlersOf<"ai">;

/**
 * Analyses new and changed texts. Jobs ask the language model and the provider, never the transaction. What the rules
 * find waits for neither.
 */
import type { BatchHandler, HandlersOf, IncomingEvent, Tools, Tx } from "#backbone";
import { namesOf, tableOf } from "#backbone/basics";
import type { EventName, PayloadOf } from "#shared/contract";
import { SOON } from "#shared/flow/lingering";
import { ANALYSE, judge } from "../analyse.ts";
import { CLASSIFY, CLASSIFY_COMMENT, LANES, type TicketComment } from "../classify.ts";
import { asInterim, keepAll } from "../judgements.ts";
import { localProvider } from "../local/provider.ts";
import { type Analysis, isLong, keyOf } from "../model.ts";
import { dropSummaries, isJudged, threads } from "../repository.ts";
import { type LongThread, SUMMARISE } from "../summarise.ts";

type Reading<K extends EventName> = (payload: PayloadOf<K>, at: Date) => Analysis;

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
const ticket = (
  {
    ticketId,
    version,
    buildingId,
    reporterId,
    title,
    description,
    isDangerDenied,
  }: TicketText,
  at: Date,
): Analysis => ({
  subject: { type: "ticket", id: ticketId },
  revision: version,
  buildingId,
  authorId: reporterId,
  title,
  text: description,
  ...(!isDangerDenied && { writtenAt: at.toISOString() }),
});
const post: Reading<"post.created"> = ({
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
const comment = ({
  commentId,
  revision,
  buildingId,
  authorId,
  body,
}: PayloadOf<"comment.created">): Analysis => ({
  subject: { type: "comment", id: commentId },
  revision,
  buildingId,
  authorId,
  title: "",
  text: body,
});
/** Messages can't be edited. */
const message: Reading<"message.sent"> = ({ messageId, buildingId, senderId, body }) => ({
  subject: { type: "message", id: messageId },
  revision: 1,
  buildingId,
  authorId: senderId,
  title: "",
  text: body,
});

/** Texts that are only moderated. */
const TEXTS = {
  "ticket.created": ticket,
  "post.created": post,
  "post.updated": post,
  "message.sent": message,
} as const;
type TextEvent = keyof typeof TEXTS;

const textIn = ({ eventType, payload, timestamp }: IncomingEvent<TextEvent>): Analysis =>
  (TEXTS[eventType] as Reading<TextEvent>)(payload, timestamp);

export async function judgeAll(
  texts: readonly { tx: Tx<"ai">; data: Analysis }[],
  { deps }: Tools<"ai">,
): Promise<void> {
  const hasProvider = deps.provider !== localProvider;
  const hasModel = deps.encoder.isAvailable();
  const judgements = [];
  for (const { tx, data } of texts) {
    const job = { key: keyOf(data), data };
    const lane = data.subject.type === "ticket" ? LANES.tickets : LANES.others;
    if (hasProvider) await tx.schedule({ ...job, kind: ANALYSE });
    if (hasModel) await tx.schedule({ ...job, kind: CLASSIFY, lane });
    const byRules = await judge(localProvider, data);
    const kept = hasProvider || hasModel ? asInterim(byRules) : [byRules];
    judgements.push(...kept.map((one) => ({ ...one, tx })));
  }
  await keepAll(judgements);
}

const onText: BatchHandler<TextEvent, "ai"> = {
  ...SOON,
  handleAll: (arrivals, tools) =>
    judgeAll(
      arrivals.map(({ event, tx }) => ({ tx, data: textIn(event) })),
      tools,
    ),
};

export const onContent = {
  ...tableOf(namesOf(TEXTS), () => onText),
  "ticket.updated": async ({ payload, timestamp }, tx, tools) => {
    const data = ticket(payload, timestamp);
    if (!(await isJudged(tx, data))) await judgeAll([{ tx, data }], tools);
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
        lane: LANES.tickets,
        data,
      });
    },
    ...SOON,
  },
  "comment.updated": async ({ payload }, tx, tools) => {
    await judgeAll([{ tx, data: comment(payload) }], tools);
    // The previous summary is outdated.
    await dropSummaries(tx, { type: "post", id: payload.postId });
  },
  "comment.created": async ({ payload }, tx, tools) => {
    await judgeAll([{ tx, data: comment(payload) }], tools);
    const { postId } = payload;
    const counted = threads(tx);
    const thread = await counted.findOneAndUpdate(
      { _id: postId },
      { $inc: { comments: 1 } },
      { upsert: true },
    );
    const comments = thread?.comments ?? 0;
    const data: LongThread = { postId };
    if (isLong(comments))
      await tx.schedule({ kind: SUMMARISE, key: `${postId}/${comments}`, data });
  },
} satisfies HandlersOf<"ai">;

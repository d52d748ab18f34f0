/**
 * Analyses new and changed texts. A job asks an external provider, never the transaction. The built-in rules need no
 * job.
 */
import {
  type HandlersOf,
  type IncomingEvent,
  onTogether,
  type Tools,
  type Tx,
} from "#backbone";
import { namesOf, tableOf } from "#backbone/basics";
import type { EventName, PayloadOf } from "#shared/contract";
import { SOON } from "#shared/flow/lingering";
import { ANALYSE, judge, keepAll } from "../analyse.ts";
import { localProvider } from "../local/provider.ts";
import { type Analysis, isLong, keyOf } from "../model.ts";
import { dropSummaries, isJudged, THREADS, type ThreadDoc } from "../repository.ts";
import { type LongThread, SUMMARISE } from "../summarise.ts";

type Reading<K extends EventName> = (payload: PayloadOf<K>) => Analysis;

type TicketText = Pick<
  PayloadOf<"ticket.updated">,
  "ticketId" | "version" | "buildingId" | "reporterId" | "title" | "description"
>;
const ticket = ({
  ticketId,
  version,
  buildingId,
  reporterId,
  title,
  description,
}: TicketText): Analysis => ({
  subject: { type: "ticket", id: ticketId },
  revision: version,
  buildingId,
  authorId: reporterId,
  title,
  text: description,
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
const comment: Reading<"comment.created"> = ({
  commentId,
  revision,
  buildingId,
  authorId,
  body,
}) => ({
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

const textIn = ({ eventType, payload }: IncomingEvent<TextEvent>): Analysis =>
  (TEXTS[eventType] as Reading<TextEvent>)(payload);

export async function judgeAll(
  texts: readonly { tx: Tx<"ai">; data: Analysis }[],
  { deps }: Tools<"ai">,
): Promise<void> {
  const { provider } = deps;
  if (provider !== localProvider) {
    for (const { tx, data } of texts)
      await tx.schedule({ kind: ANALYSE, key: keyOf(data), data });
    return;
  }
  const judging = texts.map(async ({ tx, data }) => ({
    ...(await judge(provider, data)),
    tx,
  }));
  await keepAll(await Promise.all(judging));
}

const onText = onTogether<TextEvent, "ai">(
  (arrivals, tools) =>
    judgeAll(
      arrivals.map(({ event, tx }) => ({ tx, data: textIn(event) })),
      tools,
    ),
  SOON,
);

export const onContent = {
  ...tableOf(namesOf(TEXTS), () => onText),
  "ticket.updated": async ({ payload }, tx, tools) => {
    const data = ticket(payload);
    if (!(await isJudged(tx, data))) await judgeAll([{ tx, data }], tools);
  },
  "comment.updated": async ({ payload }, tx, tools) => {
    await judgeAll([{ tx, data: comment(payload) }], tools);
    // The previous summary is outdated.
    await dropSummaries(tx, { type: "post", id: payload.postId });
  },
  "comment.created": async ({ payload }, tx, tools) => {
    await judgeAll([{ tx, data: comment(payload) }], tools);
    const { postId } = payload;
    const counted = tx.collection<ThreadDoc>(THREADS);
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

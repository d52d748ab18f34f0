/** The jobs in which the language model reads a text. */
import { type JobKind, type PoolOptions, type Retry, untilDone } from "#backbone";
import { judge } from "./analyse.ts";
import { readChunks } from "./encoder/chunks.ts";
import { findDanger, scoreAbuse } from "./encoder/classifiers.ts";
import type { Embed } from "./encoder/embedding.ts";
import { asInterim, type Judgement, keepAll } from "./judgements.ts";
import { verdictOf } from "./local/moderation.ts";
import { localProvider, WITH_MODEL } from "./local/provider.ts";
import { asUrgent } from "./local/triage.ts";
import { type Analysis, inputOf } from "./model.ts";
import { publishDanger } from "./repository.ts";
import { threadOf } from "./threads.ts";

export const CLASSIFY = "classify";
export const CLASSIFY_COMMENT = "classify-comment";

/** Neither a provider that hangs nor a flood of posts holds up the tickets. */
export const LANES = { tickets: "model-tickets", others: "model-others" } as const;
export const MODEL_POOL: PoolOptions = {
  concurrency: 2,
  lanes: { [LANES.tickets]: 4, [LANES.others]: 1 },
};

/** What the rules find is stored already, so giving up loses only the model's opinion. */
const fewAttempts = {
  retryAfter: (failures: number): Retry | null =>
    failures < 10 ? untilDone.retryAfter(failures) : null,
  keepFailed: false,
  giveUp: untilDone.giveUp,
};

async function addModel(
  embed: Embed,
  { data, learned, by }: Judgement,
): Promise<Judgement> {
  const input = inputOf(data);
  const chunks = await readChunks(embed, input);
  const moderation = verdictOf({
    ...learned.moderation.scores,
    abuse: scoreAbuse(chunks),
  });
  const danger = learned.triage && findDanger(input, chunks);
  const triage =
    learned.triage && danger ? asUrgent(learned.triage, danger) : learned.triage;
  return {
    data,
    learned: { ...learned, moderation, triage },
    by: { ...by, ...WITH_MODEL },
  };
}

export const classify: JobKind<"ai", Analysis> = {
  kind: CLASSIFY,
  async run({ data }, { deps: { encoder, provider } }) {
    const byRules = await judge(localProvider, data);
    const judgement = (await encoder.use((embed) => addModel(embed, byRules))) ?? byRules;
    const kept = provider === localProvider ? [judgement] : asInterim(judgement);
    return (tx) => keepAll(kept.map((one) => ({ ...one, tx })));
  },
  ...fewAttempts,
};

export interface TicketComment {
  ticketId: string;
  commentId: string;
  writtenAt: string;
}

/** The event of a ticket's comment has no text, so the job loads it. */
export const classifyComment: JobKind<"ai", TicketComment> = {
  kind: CLASSIFY_COMMENT,
  async run({ data: { ticketId, commentId, writtenAt } }, { call, deps }) {
    const thread = await threadOf(call, "ticket", ticketId);
    const text = thread?.comments.find(({ id }) => id === commentId)?.text ?? "";
    const danger = await deps.encoder.use(async (embed) =>
      findDanger(text, await readChunks(embed, text)),
    );
    return async (tx) => {
      if (danger) publishDanger(tx, { ticketId, danger, writtenAt, ...WITH_MODEL });
    };
  },
  ...fewAttempts,
};

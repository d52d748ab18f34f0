/** The background jobs in which the local language model checks a text for abuse and for dangers, such as a gas leak. */
import { type JobKind, type PoolOptions, type Retry, untilDone } from "#backbone";
import { analyseText } from "./analyse.ts";
import { embedChunks } from "./encoder/chunks.ts";
import { findDanger, scoreAbuse } from "./encoder/classifiers.ts";
import type { Embed } from "./encoder/embedding.ts";
import { type AnalysisOutcome, storeOutcomes, toInterimOutcomes } from "./judgements.ts";
import { toVerdict } from "./local/moderation.ts";
import { localProvider, RULES_WITH_MODEL } from "./local/provider.ts";
import { withDanger } from "./local/triage.ts";
import { buildInput, type TextToAnalyse } from "./model.ts";
import { publishDanger } from "./repository.ts";
import { loadThread } from "./threads.ts";

export const CLASSIFY = "classify";
export const CLASSIFY_COMMENT = "classify-comment";

/**
 * The names of the two job queues (lanes) for the local language model. Tickets have their own queue, so that neither a
 * hanging AI provider nor a flood of posts delays the check of a ticket for dangers.
 */
export const MODEL_QUEUES = { tickets: "model-tickets", others: "model-others" } as const;
export const MODEL_POOL: PoolOptions = {
  concurrency: 2,
  lanes: { [MODEL_QUEUES.tickets]: 4, [MODEL_QUEUES.others]: 1 },
};

/**
 * The retry policy of the model's jobs: a job is dropped after ten failures. Any abuse or urgency that the built-in
 * rules have found is not lost, because it was stored when the job was scheduled.
 */
const limitedRetries = {
  retryAfter: (failures: number): Retry | null =>
    failures < 10 ? untilDone.retryAfter(failures) : null,
  keepFailed: false,
  giveUp: untilDone.giveUp,
};

async function addModelFindings(
  embed: Embed,
  { data, learned: output, by: provenance }: AnalysisOutcome,
): Promise<AnalysisOutcome> {
  const input = buildInput(data);
  const chunks = await embedChunks(embed, input);
  const moderation = toVerdict({
    ...output.moderation.scores,
    abuse: scoreAbuse(chunks),
  });
  const danger = output.triage && findDanger(input, chunks);
  const triage =
    output.triage && danger ? withDanger(output.triage, danger) : output.triage;
  return {
    data,
    learned: { ...output, moderation, triage },
    by: { ...provenance, ...RULES_WITH_MODEL },
  };
}

export const classify: JobKind<"ai", TextToAnalyse> = {
  kind: CLASSIFY,
  async run({ data }, { deps: { encoder, provider } }) {
    const rulesOutcome = await analyseText(localProvider, data);
    const outcome =
      (await encoder.use((embed) => addModelFindings(embed, rulesOutcome))) ??
      rulesOutcome;
    const outcomesToStore =
      provider === localProvider ? [outcome] : toInterimOutcomes(outcome);
    return (tx) => storeOutcomes(outcomesToStore.map((entry) => ({ ...entry, tx })));
  },
  ...limitedRetries,
};

export interface TicketComment {
  ticketId: string;
  commentId: string;
  writtenAt: string;
}

/**
 * The job that checks a comment on a ticket for a danger. The comment's event does not contain the text, so the job
 * loads it from the tickets service.
 */
export const classifyComment: JobKind<"ai", TicketComment> = {
  kind: CLASSIFY_COMMENT,
  async run({ data: { ticketId, commentId, writtenAt } }, { call, deps }) {
    const thread = await loadThread(call, "ticket", ticketId);
    const text = thread?.comments.find(({ id }) => id === commentId)?.text ?? "";
    const danger = await deps.encoder.use(async (embed) =>
      findDanger(text, await embedChunks(embed, text)),
    );
    return async (tx) => {
      if (danger) publishDanger(tx, { ticketId, danger, writtenAt, ...RULES_WITH_MODEL });
    };
  },
  ...limitedRetries,
};

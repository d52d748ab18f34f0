/**
 * The background job that asks the external AI provider to moderate, triage and summarise a text. The results and their
 * events are stored in one transaction.
 */
import {
  isUnavailableTooLong,
  type JobKind,
  type Retry,
  type Unavailability,
} from "#backbone";
import { isErased } from "#backbone/support";
import { AiUnavailableError } from "./errors.ts";
import { Refusal } from "./http/parameters.ts";
import { type AnalysisOutcome, storeOutcomes } from "./judgements.ts";
import { moderate } from "./local/moderation.ts";
import { localProvider } from "./local/provider.ts";
import { triage } from "./local/triage.ts";
import {
  buildInput,
  hashInput,
  type ModeratedSubject,
  type Provenance,
  type TextToAnalyse,
} from "./model.ts";
import type { AiProvider, MaskingSource } from "./provider.ts";
import type { Subject } from "./subject.ts";
import { createBuildingLoader, createNameLoader } from "./threads.ts";

export const ANALYSE = "analyse";

const BACKOFF_MS = [1_000, 5_000, 30_000, 120_000];

/**
 * Returns the delay before a failed job is retried, or null if the job has failed permanently. A request that the AI
 * provider has refused as invalid, for example with status 400, is not retried.
 * While the provider is unavailable, a retry is `free`: it doesn't count towards the limit of attempts. After a day of
 * unavailability the retries count again, because the text itself may cause the failure.
 */
export const retryAfter = (
  failures: number,
  error: unknown,
  job: Unavailability,
  now: Date,
): Retry | null => {
  if (error instanceof Refusal) return null;
  return error instanceof AiUnavailableError && !isUnavailableTooLong(job, now)
    ? { inMs: error.retryMs, free: true }
    : (BACKOFF_MS[failures - 1] ?? null);
};

type LoadNames = () => Promise<readonly string[]>;

const TRIAGED_TYPES: readonly ModeratedSubject["type"][] = ["ticket"];
/**
 * Returns whether a summary is made for this type of text. Only tickets and posts are summarised, because many people
 * read them.
 */
const isSummarisable = (subject: ModeratedSubject): subject is Subject =>
  subject.type === "ticket" || subject.type === "post";

/**
 * The job that sends a text to the AI provider. If the author's account has been deleted, their name is unknown and
 * can't be masked in the text, so the built-in rules analyse the text instead.
 */
export const analyse: JobKind<"ai", TextToAnalyse, AnalysisOutcome> = {
  kind: ANALYSE,
  endTogether: (finishedJobs) =>
    storeOutcomes(finishedJobs.map(({ tx, end }) => ({ ...end, tx }))),
  async run({ data }, { store, call, deps }) {
    const { authorId } = data;
    if (authorId === null || (await isErased(store.db, authorId)))
      return analyseText(localProvider, data);
    return analyseWithMasking(
      deps.provider,
      data,
      () => createNameLoader(call)([authorId]),
      createBuildingLoader(call, data.buildingId),
    );
  },
  retryAfter,
  // If the job fails permanently, `giveUp` analyses the text with the built-in rules, so the failed job need not be
  // kept.
  keepFailed: false,
  giveUp({ data }) {
    const input = buildInput(data);
    const triageResult = TRIAGED_TYPES.includes(data.subject.type) ? triage(input) : null;
    const output = { moderation: moderate(input), triage: triageResult, summary: null };
    return { data, learned: output, by: buildProvenance(localProvider, input) };
  },
};

/**
 * Moderates a text with the given provider. A ticket is also triaged, and a ticket or post is also summarised.
 * @param masking the personal data to mask before the text is sent to an external provider
 */
export async function analyseText(
  ai: AiProvider,
  data: TextToAnalyse,
  masking: MaskingSource = { names: async () => [] },
): Promise<AnalysisOutcome> {
  const { subject, text } = data;
  const input = buildInput(data);
  const [moderation, triageResult, summary] = await Promise.all([
    ai.moderate(input, masking),
    TRIAGED_TYPES.includes(subject.type) ? ai.triage(input, masking) : null,
    isSummarisable(subject) ? ai.summarise([{ source: subject, text }], masking) : null,
  ]);
  return {
    data,
    learned: { moderation, triage: triageResult, summary },
    by: buildProvenance(ai, input),
  };
}

/** Thrown if the author's name can't be loaded, because their account has been deleted. */
class AuthorGoneError extends Error {}

/**
 * Analyses a text with an external provider, and masks the author's name in it. If the author has just deleted their
 * account, the name can't be loaded although it may be in the text. The text is then not sent, and the built-in rules
 * analyse it instead.
 */
export async function analyseWithMasking(
  ai: AiProvider,
  data: TextToAnalyse,
  loadAuthorNames: LoadNames,
  loadBuilding?: MaskingSource["loadBuilding"],
): Promise<AnalysisOutcome> {
  const names: LoadNames = async () => {
    const authorNames = await loadAuthorNames();
    if (authorNames.length === 0) throw new AuthorGoneError();
    return authorNames;
  };
  try {
    return await analyseText(ai, data, { names, ...(loadBuilding && { loadBuilding }) });
  } catch (error) {
    if (error instanceof AuthorGoneError) return analyseText(localProvider, data);
    throw error;
  }
}

const buildProvenance = ({ provider, model }: AiProvider, input: string): Provenance => ({
  provider,
  model,
  inputHash: hashInput(input),
});

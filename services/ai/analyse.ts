/** The job that asks the provider. It stores its results and their events in one transaction. */
import {
  isUnavailableTooLong,
  type JobKind,
  type Retry,
  type Unavailability,
} from "#backbone";
import { isErased } from "#backbone/support";
import { AiUnavailableError } from "./errors.ts";
import { Refusal } from "./http/dialect.ts";
import { type Judgement, keepAll } from "./judgements.ts";
import { moderate } from "./local/moderation.ts";
import { localProvider } from "./local/provider.ts";
import { triage } from "./local/triage.ts";
import { type Analysis, hashOf, inputOf, type Judged, type Made } from "./model.ts";
import type { AiProvider, Known } from "./provider.ts";
import type { Subject } from "./subject.ts";
import { houseFrom, namesFrom } from "./threads.ts";

export const ANALYSE = "analyse";

const BACKOFF_MS = [1_000, 5_000, 30_000, 120_000];

/**
 * An unavailable provider pauses the work for a day without counting attempts. After that, the problem may be this text
 * alone. Unusable answers are retried; a refused request is not.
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

type Names = () => Promise<readonly string[]>;

const TRIAGED: readonly Judged["type"][] = ["ticket"];
/** Texts with more readers than writers are summarised. */
const isSummed = (subject: Judged): subject is Subject =>
  subject.type === "ticket" || subject.type === "post";

/** If the author has left, their name can't be masked any more, so the text is analysed with the built-in rules. */
export const analyse: JobKind<"ai", Analysis, Judgement> = {
  kind: ANALYSE,
  endTogether: (ends) => keepAll(ends.map(({ tx, end }) => ({ ...end, tx }))),
  async run({ data }, { store, call, deps }) {
    const { authorId } = data;
    if (authorId === null || (await isErased(store.db, authorId)))
      return judge(localProvider, data);
    return judgeOutside(
      deps.provider,
      data,
      () => namesFrom(call)([authorId]),
      houseFrom(call, data.buildingId),
    );
  },
  retryAfter,
  // The provider's answers are unusable, so the built-in rules decide.
  keepFailed: false,
  giveUp({ data }) {
    const input = inputOf(data);
    const found = TRIAGED.includes(data.subject.type) ? triage(input) : null;
    const learned = { moderation: moderate(input), triage: found, summary: null };
    return { data, learned, by: madeBy(localProvider, input) };
  },
};

/** @param known to mask for an external provider */
export async function judge(
  ai: AiProvider,
  data: Analysis,
  known: Known = { names: async () => [] },
): Promise<Judgement> {
  const { subject, text } = data;
  const input = inputOf(data);
  const [moderation, found, summary] = await Promise.all([
    ai.moderate(input, known),
    TRIAGED.includes(subject.type) ? ai.triage(input, known) : null,
    isSummed(subject) ? ai.summarise([{ source: subject, text }], known) : null,
  ]);
  return { data, learned: { moderation, triage: found, summary }, by: madeBy(ai, input) };
}

/** The author's name is no longer known. */
class AuthorGoneError extends Error {}

/**
 * The author may have deleted the account a moment ago. Their name could then still be in the text, without being known
 * here.
 */
export async function judgeOutside(
  ai: AiProvider,
  data: Analysis,
  namesOfAuthor: Names,
  house?: Known["house"],
): Promise<Judgement> {
  const names: Names = async () => {
    const found = await namesOfAuthor();
    if (found.length === 0) throw new AuthorGoneError();
    return found;
  };
  try {
    return await judge(ai, data, { names, ...(house && { house }) });
  } catch (error) {
    if (error instanceof AuthorGoneError) return judge(localProvider, data);
    throw error;
  }
}

const madeBy = ({ provider, model }: AiProvider, input: string): Made => ({
  provider,
  model,
  inputHash: hashOf(input),
});

/** The job that asks the provider. It stores its results and their events in one transaction. */
import { type Away, isAwayTooLong, type JobKind, type Retry, type Tx } from "#backbone";
import { isErased, whoHasLeft } from "#backbone/support";
import { AiAwayError } from "./errors.ts";
import { Refusal } from "./http/dialect.ts";
import { moderate } from "./local/moderation.ts";
import { localProvider } from "./local/provider.ts";
import { triage } from "./local/triage.ts";
import {
  type Analysis,
  type Findings,
  hashOf,
  inputOf,
  type Judged,
  keyOf,
  type Made,
  type ResultDoc,
  resultDoc,
  type Task,
} from "./model.ts";
import type { AiProvider, Known, Moderation, Summary, Triage } from "./provider.ts";
import { insertOnce, publishSummary } from "./repository.ts";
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
  job: Away,
  now: Date,
): Retry | null => {
  if (error instanceof Refusal) return null;
  return error instanceof AiAwayError && !isAwayTooLong(job, now)
    ? { inMs: error.retryMs, free: true }
    : (BACKOFF_MS[failures - 1] ?? null);
};

interface Learned {
  moderation: Moderation;
  triage: Triage | null;
  summary: Summary | null;
}

/** The analysis of a text, and the provider that made it. */
interface Judgement {
  data: Analysis;
  learned: Learned;
  by: Made;
}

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

/** One transaction for all results, with each result's events in its own `tx`. */
export async function keepAll(
  judgements: readonly (Judgement & { tx: Tx<"ai"> })[],
): Promise<void> {
  const [first] = judgements;
  if (!first) return;
  const left = await whoHasLeft(
    first.tx,
    judgements.flatMap(({ data }) => data.authorId ?? []),
  );
  const kept = judgements.map((one) => ({ ...one, ...docsOf(one, left) }));
  const all = kept.flatMap(({ moderated, sorted, summed }) =>
    [moderated, sorted ?? [], summed ?? []].flat(),
  );
  const fresh = new Set(await insertOnce(first.tx, all));
  for (const { tx, data, learned, by, moderated, summed } of kept) {
    if (fresh.has(moderated)) publishModeration(tx, data, learned.moderation, by);
    if (summed && fresh.has(summed)) publishSummary(tx, summed);
  }
}

function docsOf(
  { data: given, learned, by, tx }: Judgement & { tx: Tx<"ai"> },
  left: ReadonlySet<string>,
) {
  const isNobodys = given.authorId === null || left.has(given.authorId);
  const data = { ...given, authorId: isNobodys ? null : given.authorId };
  const { moderation, triage: found, summary } = learned;
  const doc = (task: Task, findings: Findings): ResultDoc =>
    resultDoc(data, task, findings, by, tx.now);
  return {
    moderated: doc("moderation", { moderation }),
    sorted: found && doc("triage", { triage: found }),
    summed:
      summary && doc("summary", { summary: summary.text, sources: summary.sources }),
  };
}

function publishModeration(
  tx: Tx<"ai">,
  { subject, revision }: Analysis,
  moderation: Moderation,
  made: Made,
): void {
  const aggregate = { aggregateId: keyOf({ subject, revision }) };
  tx.publish(
    "ai.moderation_result",
    { subject, revision, ...moderation, ...made },
    aggregate,
  );
}

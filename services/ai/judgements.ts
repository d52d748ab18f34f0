/**
 * Stores the results of analysing a text. The built-in rules, the local language model and the external AI provider may
 * finish in any order. A later result is merged into the stored result, and never withdraws a finding of abuse or
 * urgency.
 */
import type { Tx } from "#backbone";
import { findErasedIds } from "#backbone/support";
import { combineScores, isAdvisory } from "./local/moderation.ts";
import { localProvider } from "./local/provider.ts";
import {
  buildRevisionKey,
  type Findings,
  type Provenance,
  type ResultDoc,
  resultDoc,
  type Task,
  type TextToAnalyse,
} from "./model.ts";
import type { Moderation, Summary, Triage } from "./provider.ts";
import { insertOnce, publishDanger, publishSummary, results } from "./repository.ts";

/**
 * The outcome of analysing one text. `data` is the text, `learned` holds the results (moderation, triage and summary),
 * and `by` names the provider and model that produced these results.
 */
export interface AnalysisOutcome {
  data: TextToAnalyse;
  learned: { moderation: Moderation; triage: Triage | null; summary: Summary | null };
  by: Provenance;
}
type OutcomeWithTx = AnalysisOutcome & { tx: Tx<"ai"> };

/**
 * Returns the results that must be stored at once, although a slower analysis of the same text is still running. If the
 * text is flagged as abusive or is urgent, the list holds the outcome without its summary. Otherwise the list is empty.
 */
export function toInterimOutcomes(outcome: AnalysisOutcome): AnalysisOutcome[] {
  const { moderation, triage } = outcome.learned;
  return moderation.flagged || triage?.priority === "urgent"
    ? [{ ...outcome, learned: { moderation, triage, summary: null } }]
    : [];
}

/**
 * Stores the outcomes of several analyses, and publishes their events. Each outcome has its own `tx` object, but all of
 * these belong to one database transaction. So the first `tx` inserts all results, and each outcome's own `tx`
 * publishes its events.
 */
export async function storeOutcomes(outcomes: readonly OutcomeWithTx[]): Promise<void> {
  const [firstOutcome] = outcomes;
  if (!firstOutcome) return;
  const erasedUserIds = await findErasedIds(
    firstOutcome.tx,
    outcomes.flatMap(({ data }) => data.authorId ?? []),
  );
  const entries = outcomes.flatMap((outcome) =>
    toDocs(outcome, erasedUserIds).map((doc) => ({ doc, tx: outcome.tx })),
  );
  const insertedDocs = new Set(
    await insertOnce(
      firstOutcome.tx,
      entries.map(({ doc }) => doc),
    ),
  );
  for (const { tx, doc } of entries) {
    if (insertedDocs.has(doc)) {
      publishModeration(tx, doc);
      publishSummary(tx, doc);
    } else if (doc.task !== "summary") await mergeIntoStored(tx, doc);
  }
  for (const outcome of outcomes) reportDanger(outcome);
}

function toDocs(
  { data: analysis, learned: output, by: provenance, tx }: OutcomeWithTx,
  erasedUserIds: ReadonlySet<string>,
): ResultDoc[] {
  const hasNoAuthor = analysis.authorId === null || erasedUserIds.has(analysis.authorId);
  const data = { ...analysis, authorId: hasNoAuthor ? null : analysis.authorId };
  const { moderation, triage, summary } = output;
  const buildDoc = (task: Task, findings: Findings): ResultDoc =>
    resultDoc(data, task, findings, provenance, tx.now);
  return [
    buildDoc("moderation", { moderation }),
    triage && buildDoc("triage", { triage }),
    summary && buildDoc("summary", { summary: summary.text, sources: summary.sources }),
  ].filter((result) => result !== null);
}

/**
 * Returns how severe a moderation result is: 0 if the text is harmless, 1 if a moderator must review it, and 2 if it is
 * also hidden until then.
 */
function rateSeverity({ moderation }: ResultDoc): number {
  if (!moderation?.flagged) return 0;
  return isAdvisory(moderation) ? 1 : 2;
}

async function mergeIntoStored(tx: Tx<"ai">, newResult: ResultDoc): Promise<void> {
  const storedResult = await results(tx).findOne({ _id: newResult._id });
  if (!storedResult) return;
  const mergedResult =
    storedResult.provider === localProvider.provider
      ? merge(newResult, storedResult)
      : merge(storedResult, newResult);
  const { _id, moderation, triage, provider, model } = mergedResult;
  await results(tx).updateOne({ _id }, { $set: { moderation, triage, provider, model } });
  // The result is published again only if it has become more severe. Repeating the same verdict would reopen a case
  // that a moderator has decided in the meantime.
  if (rateSeverity(mergedResult) > rateSeverity(storedResult))
    publishModeration(tx, mergedResult);
}

function merge(primary: ResultDoc, secondary: ResultDoc): ResultDoc {
  const isUrgent = ({ triage }: ResultDoc): boolean => triage?.priority === "urgent";
  if (primary.moderation && secondary.moderation)
    return {
      ...primary,
      moderation: combineScores(primary.moderation.scores, secondary.moderation.scores),
    };
  return isUrgent(secondary) && !isUrgent(primary) ? secondary : primary;
}

function publishModeration(tx: Tx<"ai">, doc: ResultDoc): void {
  const { subject, revision, moderation, provider, model, inputHash } = doc;
  if (!moderation) return;
  const verdict = { ...moderation, ...(isAdvisory(moderation) && { advisory: true }) };
  tx.publish(
    "ai.moderation_result",
    { subject, revision, ...verdict, provider, model, inputHash },
    { aggregateId: buildRevisionKey(doc) },
  );
}

function reportDanger({
  tx,
  data,
  learned: output,
  by: { provider, model },
}: OutcomeWithTx): void {
  const { subject, writtenAt } = data;
  const danger = output.triage?.danger;
  if (danger && writtenAt)
    publishDanger(tx, { ticketId: subject.id, danger, writtenAt, provider, model });
}

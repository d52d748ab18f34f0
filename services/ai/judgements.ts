/**
 * Stores what the rules, the language model and the provider make of a text. They finish in any order, and each can add
 * to a result, but none takes back what another has found.
 */
import type { Tx } from "#backbone";
import { whoHasLeft } from "#backbone/support";
import { combineScores, isAdvisory } from "./local/moderation.ts";
import { localProvider } from "./local/provider.ts";
import {
  type Analysis,
  type Findings,
  keyOf,
  type Made,
  type ResultDoc,
  resultDoc,
  type Task,
} from "./model.ts";
import type { Moderation, Summary, Triage } from "./provider.ts";
import { insertOnce, publishDanger, publishSummary, results } from "./repository.ts";

/** The analysis of a text, and who made it. */
export interface Judgement {
  data: Analysis;
  learned: { moderation: Moderation; triage: Triage | null; summary: Summary | null };
  by: Made;
}
type InTransaction = Judgement & { tx: Tx<"ai"> };

/** What must not wait for a judgement that is still to come: abuse and urgency. */
export function asInterim(judgement: Judgement): Judgement[] {
  const { moderation, triage } = judgement.learned;
  return moderation.flagged || triage?.priority === "urgent"
    ? [{ ...judgement, learned: { moderation, triage, summary: null } }]
    : [];
}

/** One transaction for all results, with each result's events in its own `tx`. */
export async function keepAll(judgements: readonly InTransaction[]): Promise<void> {
  const [first] = judgements;
  if (!first) return;
  const left = await whoHasLeft(
    first.tx,
    judgements.flatMap(({ data }) => data.authorId ?? []),
  );
  const kept = judgements.flatMap((one) =>
    toDocs(one, left).map((doc) => ({ doc, tx: one.tx })),
  );
  const fresh = new Set(
    await insertOnce(
      first.tx,
      kept.map(({ doc }) => doc),
    ),
  );
  for (const { tx, doc } of kept) {
    if (fresh.has(doc)) {
      publishModeration(tx, doc);
      publishSummary(tx, doc);
    } else if (doc.task !== "summary") await addTo(tx, doc);
  }
  for (const one of judgements) reportDanger(one);
}

function toDocs(
  { data: given, learned, by, tx }: InTransaction,
  left: ReadonlySet<string>,
): ResultDoc[] {
  const isNobodys = given.authorId === null || left.has(given.authorId);
  const data = { ...given, authorId: isNobodys ? null : given.authorId };
  const { moderation, triage, summary } = learned;
  const doc = (task: Task, findings: Findings): ResultDoc =>
    resultDoc(data, task, findings, by, tx.now);
  return [
    doc("moderation", { moderation }),
    triage && doc("triage", { triage }),
    summary && doc("summary", { summary: summary.text, sources: summary.sources }),
  ].filter((one) => one !== null);
}

/** 0: harmless, 1: a case for a moderator, 2: also hidden. */
function rateSeverity({ moderation }: ResultDoc): number {
  if (!moderation?.flagged) return 0;
  return isAdvisory(moderation) ? 1 : 2;
}

async function addTo(tx: Tx<"ai">, added: ResultDoc): Promise<void> {
  const stored = await results(tx).findOne({ _id: added._id });
  if (!stored) return;
  const merged =
    stored.provider === localProvider.provider
      ? merge(added, stored)
      : merge(stored, added);
  const { _id, moderation, triage, provider, model } = merged;
  await results(tx).updateOne({ _id }, { $set: { moderation, triage, provider, model } });
  // The same verdict again would reopen a case that a moderator has decided meanwhile.
  if (rateSeverity(merged) > rateSeverity(stored)) publishModeration(tx, merged);
}

function merge(main: ResultDoc, other: ResultDoc): ResultDoc {
  const isUrgent = ({ triage }: ResultDoc): boolean => triage?.priority === "urgent";
  if (main.moderation && other.moderation)
    return {
      ...main,
      moderation: combineScores(main.moderation.scores, other.moderation.scores),
    };
  return isUrgent(other) && !isUrgent(main) ? other : main;
}

function publishModeration(tx: Tx<"ai">, doc: ResultDoc): void {
  const { subject, revision, moderation, provider, model, inputHash } = doc;
  if (!moderation) return;
  const verdict = { ...moderation, ...(isAdvisory(moderation) && { advisory: true }) };
  tx.publish(
    "ai.moderation_result",
    { subject, revision, ...verdict, provider, model, inputHash },
    { aggregateId: keyOf(doc) },
  );
}

function reportDanger({
  tx,
  data,
  learned,
  by: { provider, model },
}: InTransaction): void {
  const { subject, writtenAt } = data;
  const danger = learned.triage?.danger;
  if (danger && writtenAt)
    publishDanger(tx, { ticketId: subject.id, danger, writtenAt, provider, model });
}

/**
 * Summarises a post or ticket with its comments. A post is summarised automatically after every ten comments. Other
 * summaries are made when a user asks for them.
 */
import type { Call, JobKind } from "#backbone";
import { retryAfter } from "./analyse.ts";
import {
  computeThreadHash,
  hashThreadInput,
  listParts,
  type ResultDoc,
  resultDoc,
  type Thread,
} from "./model.ts";
import type { AiProvider } from "./provider.ts";
import { insertOnce, publishSummary } from "./repository.ts";
import { createBuildingLoader, createNameLoader, loadThread } from "./threads.ts";

export const SUMMARISE = "summarise";
export interface SummariseJobData {
  postId: string;
}

/**
 * Asks the AI provider for a summary of the thread, and returns it as a result that is not stored yet. Returns null if
 * the thread has too little to summarise.
 */
export async function buildSummary(
  ai: AiProvider,
  call: Call,
  thread: Thread,
  now: Date,
): Promise<ResultDoc | null> {
  const summary = await ai.summarise(listParts(thread), {
    names: () => createNameLoader(call)(thread.people),
    loadBuilding: createBuildingLoader(call, thread.buildingId),
  });
  if (!summary) return null;
  const provenance = {
    provider: ai.provider,
    model: ai.model,
    inputHash: hashThreadInput(thread),
  };
  return resultDoc(
    thread,
    "summary",
    { summary: summary.text, sources: summary.sources },
    provenance,
    now,
    computeThreadHash(thread),
  );
}

/**
 * The job that summarises a post automatically. It loads the post and its comments when it runs, so texts that were
 * removed since it was scheduled are left out.
 */
export const summariseJob: JobKind<"ai", SummariseJobData> = {
  kind: SUMMARISE,
  async run({ data, dueAt }, { call, deps }) {
    const thread = await loadThread(call, "post", data.postId);
    const doc = thread && (await buildSummary(deps.provider, call, thread, dueAt));
    return async (tx) => {
      if (!doc) return;
      for (const insertedDoc of await insertOnce(tx, [{ ...doc, createdAt: tx.now }]))
        publishSummary(tx, insertedDoc);
    };
  },
  retryAfter,
  // A job that has failed permanently is dropped, because nobody is waiting for the summary, and a new job is scheduled
  // after the next ten comments.
  keepFailed: false,
  giveUp: () => async () => {},
};

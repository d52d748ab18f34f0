/** Summaries of conversations, created automatically for long ones and otherwise on request. */
import type { Call, JobKind } from "#backbone";
import { retryAfter } from "./analyse.ts";
import {
  inputHashOf,
  partsOf,
  type ResultDoc,
  resultDoc,
  type Thread,
  threadHashOf,
} from "./model.ts";
import type { AiProvider } from "./provider.ts";
import { insertOnce, publishSummary } from "./repository.ts";
import { houseFrom, namesFrom, threadOf } from "./threads.ts";

export const SUMMARISE = "summarise";
export interface LongThread {
  postId: string;
}

/** Asks the provider. @returns null if the text is short enough */
export async function summaryOf(
  ai: AiProvider,
  call: Call,
  thread: Thread,
  now: Date,
): Promise<ResultDoc | null> {
  const summary = await ai.summarise(partsOf(thread), {
    names: () => namesFrom(call)(thread.people),
    house: houseFrom(call, thread.buildingId),
  });
  if (!summary) return null;
  const made = { provider: ai.provider, model: ai.model, inputHash: inputHashOf(thread) };
  return resultDoc(
    thread,
    "summary",
    { summary: summary.text, sources: summary.sources },
    made,
    now,
    threadHashOf(thread),
  );
}

/** Automatic summaries. The text is read when the job runs, so removed parts are not included. */
export const summariseJob: JobKind<"ai", LongThread> = {
  kind: SUMMARISE,
  async run({ data, dueAt }, { call, deps }) {
    const thread = await threadOf(call, "post", data.postId);
    const doc = thread && (await summaryOf(deps.provider, call, thread, dueAt));
    return async (tx) => {
      if (!doc) return;
      for (const fresh of await insertOnce(tx, [{ ...doc, createdAt: tx.now }]))
        publishSummary(tx, fresh);
    };
  },
  retryAfter,
  // Nobody is waiting for it, and the next ten comments start a new attempt.
  keepFailed: false,
  giveUp: () => async () => {},
};

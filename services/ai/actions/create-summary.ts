import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { AiUnavailableError, NothingToSummariseError } from "../errors.ts";
import { localProvider } from "../local/provider.ts";
import {
  buildResultId,
  computeThreadHash,
  type ResultDoc,
  type Thread,
  viewResult,
} from "../model.ts";
import { dropSummaries, insertOnce, publishSummary, results } from "../repository.ts";
import { buildSummary } from "../summarise.ts";
import { loadThread } from "../threads.ts";

/**
 * Returns the stored summary of a post or ticket with its comments. If there is none, the AI provider writes one, which
 * is then stored. The provider is called before the transaction begins.
 */
export const createSummary = implement(
  "ai.createSummary",
  async ({ deps: { provider: ai }, params: { type, id }, store, call, now }) => {
    const thread = await loadVisibleThread(call, type, id);
    const storedSummary = await results(store.db).findOne({
      _id: buildResultId(thread, "summary", computeThreadHash(thread)),
    });
    if (storedSummary && !isOutdated(storedSummary)) return viewResult(storedSummary);
    const doc = await buildSummary(ai, call, thread, now).catch((error: unknown) => {
      if (error instanceof AiUnavailableError)
        return buildSummary(localProvider, call, thread, now);
      throw error;
    });
    if (!doc) throw new NothingToSummariseError();
    // The built-in rules wrote this summary because the configured provider was unavailable. It is not stored, so that
    // the next request asks the provider again.
    if (doc.provider !== ai.provider) return viewResult(doc);
    return store.inTransaction(async (tx) => {
      if (storedSummary) await dropSummaries(tx, thread.subject);
      for (const insertedDoc of await insertOnce(tx, [doc]))
        publishSummary(tx, insertedDoc);
      return viewResult(doc);
    });
  },
);

/**
 * Returns whether the summary was written by the built-in rules of an earlier release, and must therefore be replaced.
 */
const isOutdated = ({ provider, model }: ResultDoc): boolean =>
  provider === localProvider.provider && !model.startsWith(localProvider.model);

/**
 * Loads a post or ticket with its comments. The first call only checks access: the service that owns the post or ticket
 * throws if the caller may not read it.
 * @throws NotFoundError if the post or ticket does not exist, or the caller may not see it
 */
async function loadVisibleThread(
  call: Call,
  type: "post" | "ticket",
  id: string,
): Promise<Thread> {
  await (type === "post"
    ? call("community.getPost", { id })
    : call("tickets.get", { id }));
  const thread = await loadThread(call, type, id);
  if (!thread) throw new NotFoundError(type === "post" ? "The post" : "The ticket");
  return thread;
}

import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { AiUnavailableError, NothingToSummariseError } from "../errors.ts";
import { localProvider } from "../local/provider.ts";
import {
  type ResultDoc,
  resultIdOf,
  type Thread,
  threadHashOf,
  viewResult,
} from "../model.ts";
import { dropSummaries, insertOnce, publishSummary, results } from "../repository.ts";
import { summaryOf } from "../summarise.ts";
import { threadOf } from "../threads.ts";

/** Returns an existing summary, or asks the provider outside of the transaction. */
export const createSummary = implement(
  "ai.createSummary",
  async ({ deps: { provider: ai }, params: { type, id }, store, call, now }) => {
    const thread = await visibleThread(call, type, id);
    const known = await results(store.db).findOne({
      _id: resultIdOf(thread, "summary", threadHashOf(thread)),
    });
    if (known && !isOutdated(known)) return viewResult(known);
    const doc = await summaryOf(ai, call, thread, now).catch((error: unknown) => {
      if (error instanceof AiUnavailableError)
        return summaryOf(localProvider, call, thread, now);
      throw error;
    });
    if (!doc) throw new NothingToSummariseError();
    // The rules only stand in, so the next request asks the provider again.
    if (doc.provider !== ai.provider) return viewResult(doc);
    return store.inTransaction(async (tx) => {
      if (known) await dropSummaries(tx, thread.subject);
      for (const fresh of await insertOnce(tx, [doc])) publishSummary(tx, fresh);
      return viewResult(doc);
    });
  },
);

/** Made by the rules of an earlier release. */
const isOutdated = ({ provider, model }: ResultDoc): boolean =>
  provider === localProvider.provider && !model.startsWith(localProvider.model);

/** The owner of the text decides who may read it. @throws NotFoundError */
async function visibleThread(
  call: Call,
  type: "post" | "ticket",
  id: string,
): Promise<Thread> {
  await (type === "post"
    ? call("community.getPost", { id })
    : call("tickets.get", { id }));
  const thread = await threadOf(call, type, id);
  if (!thread) throw new NotFoundError(type === "post" ? "The post" : "The ticket");
  return thread;
}

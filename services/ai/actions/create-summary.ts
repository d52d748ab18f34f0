import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { NothingToSummariseError } from "../errors.ts";
import { resultIdOf, type Thread, threadHashOf, viewResult } from "../model.ts";
import { insertOnce, publishSummary, results } from "../repository.ts";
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
    const doc = known ?? (await summaryOf(ai, call, thread, now));
    if (!doc) throw new NothingToSummariseError();
    return store.inTransaction(async (tx) => {
      for (const fresh of await insertOnce(tx, [doc])) publishSummary(tx, fresh);
      return viewResult(doc);
    });
  },
);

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

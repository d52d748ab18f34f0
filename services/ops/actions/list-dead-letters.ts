import { DEFAULT_LIMIT, pageOf } from "#backbone/operations";
import { implement } from "#shared/domain/implement";
import { ask, gather } from "../owners.ts";

export const listDeadLetters = implement(
  "ops.listDeadLetters",
  async ({ params, ...asking }) => {
    const { answers, unavailable } = await gather(asking, params.consumer, (service) =>
      ask(asking, service, "list", params),
    );
    const key = (item: { deadAt: string; id: string }) => `${item.deadAt}|${item.id}`;
    const sorted = answers
      .flatMap((answer) => answer.items)
      .sort((a, b) => (key(a) < key(b) ? 1 : -1));
    const more = answers.some((answer) => answer.nextCursor !== null);
    return {
      ...pageOf(sorted, params.limit ?? DEFAULT_LIMIT, more),
      unavailable,
    };
  },
);

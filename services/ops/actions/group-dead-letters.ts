import { implement } from "#shared/domain/implement";
import { ask, gather } from "../owners.ts";

export const groupDeadLetters = implement(
  "ops.groupDeadLetters",
  async ({ params, ...asking }) => {
    const { answers, unavailable } = await gather(asking, params.consumer, (service) =>
      ask(asking, service, "groups", params),
    );
    const items = answers
      .flatMap((answer) => answer.items)
      .sort((a, b) => b.count - a.count || (a.fingerprint < b.fingerprint ? -1 : 1));
    return { items, unavailable };
  },
);

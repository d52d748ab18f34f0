import { implement } from "#shared/domain/implement";
import { stepOf, transition } from "../../model.ts";
import { stepTaken } from "../../steps.ts";
import { changeMany } from "../bulk.ts";

export const transitionMany = implement(
  "tickets.transitionMany",
  ({ params, actor, store }) => {
    const { ids, ...asked } = params;
    const step = stepOf(asked);
    return store.inTransaction((tx) =>
      changeMany(tx, {
        ids,
        actor,
        decide: (ticket) => transition(ticket, step, actor, tx.now),
        done: (before, after) =>
          stepTaken(tx, before, after, actor.userId, { isBulk: ids.length > 1 }),
      }),
    );
  },
);

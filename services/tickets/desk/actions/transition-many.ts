import { implement } from "#shared/domain/implement";
import { handleStatusChange } from "../../status-effects.ts";
import { parseStatusChange, transition } from "../../transitions.ts";
import { changeMany } from "../bulk.ts";

export const transitionMany = implement(
  "tickets.transitionMany",
  ({ params, actor, store }) => {
    const { ids, ...fields } = params;
    const statusChange = parseStatusChange(fields);
    return store.inTransaction((tx) =>
      changeMany(tx, {
        ids,
        actor,
        decide: (ticket) => transition(ticket, statusChange, actor, tx.now),
        afterSave: (before, after) =>
          handleStatusChange(tx, before, after, actor.userId, { isBulk: ids.length > 1 }),
      }),
    );
  },
);

import { implement } from "#shared/domain/implement";
import { checkDangerSeen } from "../../danger.ts";
import { ACTIVE_STATUSES } from "../../states.ts";
import { handleStatusChange } from "../../status-effects.ts";
import { parseStatusChange, transition } from "../../transitions.ts";
import { changeMany } from "../bulk.ts";

export const transitionMany = implement(
  "tickets.transitionMany",
  ({ params, actor, store }) => {
    const { ids, dangerIds, ...fields } = params;
    const statusChange = parseStatusChange(fields);
    return store.inTransaction((tx) =>
      changeMany(tx, {
        ids,
        actor,
        decide(ticket) {
          const after = transition(ticket, statusChange, actor, tx.now);
          if (!ACTIVE_STATUSES.includes(after.status)) checkDangerSeen(ticket, dangerIds);
          return after;
        },
        afterSave: (before, after) =>
          handleStatusChange(tx, before, after, actor.userId, { isBulk: ids.length > 1 }),
      }),
    );
  },
);

/**
 * Offers the library's bulk operations on dead letters as actions. They cover the product's services, and also the
 * applications of other teams.
 */
import { type BulkCommand, bulk } from "#backbone/operations";
import { type ActionContext, implement } from "#shared/domain/implement";
import { createDeadLetterClient } from "../owners.ts";

const toActionHandler =
  <P, R>({ run }: BulkCommand<P, R>) =>
  (
    context: Omit<ActionContext<"ops.startReplay">, "params"> & { params: P },
  ): Promise<R> => {
    const { params, store, now, ifMatch, actor } = context;
    return run({
      params,
      store,
      now,
      ifMatch,
      actorId: actor.userId,
      deadLetterClient: createDeadLetterClient(context),
    });
  };

export const countDeadLetters = implement(
  "ops.countDeadLetters",
  toActionHandler(bulk.countDeadLetters),
);
export const startReplay = implement(
  "ops.startReplay",
  toActionHandler(bulk.startReplay),
);
export const startDiscard = implement(
  "ops.startDiscard",
  toActionHandler(bulk.startDiscard),
);
export const startRestore = implement(
  "ops.startRestore",
  toActionHandler(bulk.startRestore),
);
export const listBulk = implement("ops.listBulk", toActionHandler(bulk.listBulk));
export const showBulk = implement("ops.showBulk", toActionHandler(bulk.showBulk));
export const listBulkLetters = implement(
  "ops.listBulkLetters",
  toActionHandler(bulk.listBulkLetters),
);
export const pauseBulk = implement("ops.pauseBulk", toActionHandler(bulk.pauseBulk));
export const resumeBulk = implement("ops.resumeBulk", toActionHandler(bulk.resumeBulk));
export const stopBulk = implement("ops.stopBulk", toActionHandler(bulk.stopBulk));

/** The library's bulk operations, which also reach the letters of other teams here. */
import { type BulkCommand, bulk } from "#backbone/operations";
import { type ActionContext, implement } from "#shared/domain/implement";
import { lettersIn } from "../owners.ts";

const offer =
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
      owners: lettersIn(context),
    });
  };

export const countDeadLetters = implement(
  "ops.countDeadLetters",
  offer(bulk.countDeadLetters),
);
export const startReplay = implement("ops.startReplay", offer(bulk.startReplay));
export const startDiscard = implement("ops.startDiscard", offer(bulk.startDiscard));
export const startRestore = implement("ops.startRestore", offer(bulk.startRestore));
export const listBulk = implement("ops.listBulk", offer(bulk.listBulk));
export const showBulk = implement("ops.showBulk", offer(bulk.showBulk));
export const listBulkLetters = implement(
  "ops.listBulkLetters",
  offer(bulk.listBulkLetters),
);
export const pauseBulk = implement("ops.pauseBulk", offer(bulk.pauseBulk));
export const resumeBulk = implement("ops.resumeBulk", offer(bulk.resumeBulk));
export const stopBulk = implement("ops.stopBulk", offer(bulk.stopBulk));

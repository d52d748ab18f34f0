import { implement } from "#shared/domain/implement";
import { stageOf } from "../bulk/model.ts";
import { startBulk } from "../bulk/start.ts";

export const startReplay = implement("ops.startReplay", (context) => {
  const {
    newEventId = false,
    force = false,
    rate,
    canary,
    stopAfterFailures,
    ...selection
  } = context.params;
  const stage = stageOf({ rate, canary, stopAfterFailures }, selection.dryRun ?? false);
  return startBulk("replay", context, selection, {
    newEventId,
    force,
    ...(stage && { stage }),
  });
});

export const startDiscard = implement("ops.startDiscard", (context) => {
  const { reason, ...selection } = context.params;
  return startBulk("discard", context, selection, { reason });
});

export const startRestore = implement("ops.startRestore", (context) =>
  startBulk("restore", context, context.params, {}),
);

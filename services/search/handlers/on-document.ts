import type { BatchHandler } from "#backbone";
import { tableOf } from "#backbone/basics";
import { SOON } from "#shared/flow/lingering";
import { changesOf, READABLE, type Readable } from "../event-changes.ts";
import { saveChanges } from "../repository.ts";

const change: BatchHandler<Readable, "search"> = {
  ...SOON,
  handleAll: (arrivals, { deps }) =>
    saveChanges(
      arrivals[0].tx,
      arrivals.flatMap(({ event }) => changesOf(event.eventType, event)),
      deps.languages,
    ),
};

/** All events about documents. */
export const onDocument = tableOf(READABLE, () => change);

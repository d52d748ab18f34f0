import type { BatchHandler } from "#backbone";
import { buildRecord } from "#backbone/basics";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { INDEXED_EVENTS, type IndexedEvent, toChanges } from "../event-changes.ts";
import { saveChanges } from "../repository.ts";

const updateIndex: BatchHandler<IndexedEvent, "search"> = {
  ...SHORT_LINGER,
  handleAll: (batch, { deps }) =>
    saveChanges(
      batch[0].tx,
      batch.flatMap(({ event }) => toChanges(event.eventType, event)),
      deps.languages,
    ),
};

/**
 * The handlers for all events that change the search index, such as `post.created`. They all use the same batch
 * handler.
 */
export const onDocument = buildRecord(INDEXED_EVENTS, () => updateIndex);

import { BRIEF, onTogether } from "#backbone";
import { tableOf } from "#backbone/basics";
import { changesOf, READABLE, type Readable } from "../event-changes.ts";
import { saveChanges } from "../repository.ts";

const change = onTogether<Readable, "search">(
  (arrivals, { deps }) =>
    saveChanges(
      arrivals[0].tx,
      arrivals.flatMap(({ event }) => changesOf(event.eventType, event)),
      deps.languages,
    ),
  BRIEF,
);

/** All events about documents. */
export const onDocument = tableOf(READABLE, () => change);

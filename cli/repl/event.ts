/** The REPL commands `event` and `request`. The library defines them, and `event` adds what the event log knows. */
import { askCluster } from "#backbone/operations";
import {
  createEventCommand,
  createReplCommand,
  formatTime,
  request as requestCommand,
} from "#backbone/repl";
import type { analytics } from "../../services/analytics/contract.ts";
import { replCommand } from "./command.ts";

type EventHistory = NonNullable<
  (typeof analytics)["actions"]["showEvent"]["types"]
>["result"];

export const event = replCommand({
  ...createEventCommand<EventHistory>("analytics.showEvent", (history) => [
    ["building", history.buildingId],
    ["logged", formatTime(history.receivedAt)],
  ]),
  words: async (precedingWords, ask) => {
    if (precedingWords.length > 0) return [];
    const { items }: { items: { eventId: string }[] } = await ask(
      "analytics.listEvents",
      { limit: 50 },
    );
    return items.map(({ eventId }) => eventId);
  },
});

/** It only reads, so it asks the services directly, without an operator's role. */
export const request = createReplCommand(requestCommand, (broker) =>
  askCluster(broker, {}),
);

import type { OutboxState } from "#backbone/operations";
import { askInside } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { gatherFrom, publishersIn } from "../owners.ts";

const iso = (date: Date | string | null): string | null =>
  date === null ? null : new Date(date).toISOString();

export const relays = implement("ops.relays", async ({ registry, call }) => {
  const { answers, unavailable } = await gatherFrom(publishersIn(registry), (service) =>
    askInside<OutboxState>(call, `${service}.outboxState`, {}),
  );
  const items = answers.map((state) => ({
    ...state,
    oldestPendingAt: iso(state.oldestPendingAt),
    lastPublishedAt: iso(state.lastPublishedAt),
  }));
  const relay = await gatherFrom(["relay"], () => call("relay.status", {}));
  return {
    relay: relay.answers[0] ?? null,
    items,
    unavailable: [...unavailable, ...relay.unavailable],
  };
});

import type { HandlersOf } from "#backbone";
import { names } from "#shared/directory/name";
import { raiseFor } from "../alarm.ts";
import { mayRaiseLater } from "../danger.ts";
import { tickets } from "../repository.ts";

export const onDangerFound = {
  "ai.danger_found": async ({ payload: { ticketId, danger, writtenAt } }, tx) => {
    const ticket = await tickets(tx).findOne({ _id: ticketId });
    if (!ticket || !mayRaiseLater(ticket, new Date(writtenAt))) return;
    // The ticket's creation has stored these names.
    const places = await names(tx)
      .find({ _id: { $in: [ticket.buildingId, ticket.unitId] } })
      .toArray();
    await raiseFor(tx, ticket, [{ kind: danger, isSure: true }], {
      place: (id) => places.find(({ _id }) => _id === id)?.name ?? "",
    });
  },
} satisfies HandlersOf<"tickets">;

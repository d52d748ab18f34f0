import type { HandlersOf } from "#backbone";
import { names } from "#shared/directory/name";
import { raiseAlarmIfNew } from "../alarm.ts";
import { canAiRaiseAlarm } from "../danger.ts";
import { tickets } from "../repository.ts";

export const onDangerFound = {
  "ai.danger_found": async ({ payload: { ticketId, danger, writtenAt } }, tx) => {
    const ticket = await tickets(tx).findOne({ _id: ticketId });
    if (!ticket || !canAiRaiseAlarm(ticket, new Date(writtenAt))) return;
    // The names of the building and the unit are read from the local copies, which were stored when the ticket was
    // created.
    const places = await names(tx)
      .find({ _id: { $in: [ticket.buildingId, ticket.unitId] } })
      .toArray();
    await raiseAlarmIfNew(tx, ticket, [{ kind: danger, isSure: true }], {
      place: (id) => places.find(({ _id }) => _id === id)?.name ?? "",
    });
  },
} satisfies HandlersOf<"tickets">;

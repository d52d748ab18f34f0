import type { HandlersOf, IncomingEvent, Tx } from "#backbone";
import { findManagers, findStaff } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";

async function notifyOfDanger(
  event: IncomingEvent<"ticket.danger_reported" | "ticket.emergency_reported">,
  tx: Tx<"notifications">,
): Promise<void> {
  const { ticketId, buildingId, reporterId, onDutyIds } = event.payload;
  const { number, danger: reason, title, place } = event.payload;
  const subject = { type: "ticket", id: ticketId } as const;
  const onDuty = onDutyIds.filter((id) => id !== reporterId);
  const staff = onDuty.length > 0 ? onDuty : await findStaff(tx, buildingId);
  await notify(
    tx,
    event,
    {
      to: [reporterId],
      template: "danger_advice",
      variables: { number, reason },
      subject,
    },
    {
      to: [...staff, ...(await findManagers(tx, buildingId))],
      except: reporterId,
      template: "danger_alert",
      variables: { number, reason, title, place },
      subject,
      ...(reporterId !== null && { namedId: reporterId }),
    },
  );
}

export const onDanger = {
  "ticket.danger_reported": notifyOfDanger,
  "ticket.emergency_reported": notifyOfDanger,
} satisfies HandlersOf<"notifications">;

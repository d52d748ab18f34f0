/** The effects of a danger, in the transaction of the text that reports it. */
import type { Tx } from "#backbone";
import type { Finding } from "#shared/danger/kinds";
import type { Names } from "#shared/directory/names";
import { raise, toldDanger } from "./danger.ts";
import { publishDanger, publishUpdated } from "./events.ts";
import type { TicketDoc } from "./model.ts";
import { saveTicket } from "./repository.ts";
import { findOnDuty } from "./teams/team.ts";
import { setTimers } from "./timers.ts";

const SYSTEM = "system:tickets";

/** Announces the ticket's latest danger, if it has one. */
export async function alertStaff(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  names: Pick<Names, "place">,
): Promise<void> {
  const danger = toldDanger(ticket);
  if (danger === undefined) return;
  const place = [ticket.buildingId, ticket.unitId]
    .map((id) => names.place(id))
    .filter((name) => name !== "")
    .join(", ");
  publishDanger(tx, ticket, { danger, place, onDutyIds: await findOnDuty(tx, ticket) });
}

/** For dangers that are reported after the ticket was created. @returns the ticket as it is now */
export async function raiseFor(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  dangers: readonly Finding[],
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const raised = raise(ticket, dangers, tx.now);
  if (!raised) return ticket;
  await saveTicket(tx, ticket, raised, { actorId: SYSTEM });
  await setTimers(tx, raised);
  publishUpdated(tx, raised, SYSTEM);
  await alertStaff(tx, raised, names);
  return raised;
}

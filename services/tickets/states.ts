/** The statuses of a ticket, and the possible changes between them. Who may make a change is checked separately. */
import { type StateOf, stateMachine } from "#shared/states";

export const ticketStates = stateMachine(["open"], {
  open: ["in_progress", "deferred", "cancelled"],
  in_progress: ["deferred", "resolved", "open", "cancelled"],
  deferred: ["open", "cancelled"],
  resolved: ["closed", "open"],
  closed: [],
  cancelled: [],
});

export type TicketStatus = StateOf<typeof ticketStates>;
/** The statuses in which a ticket needs the staff's attention now. */
export const ACTIVE_STATUSES: readonly TicketStatus[] = ["open", "in_progress"];
export const FINAL_STATUSES: readonly TicketStatus[] = ["closed", "cancelled"];
/** The statuses in which no work on the ticket is left. */
export const DONE_STATUSES: readonly TicketStatus[] = ["resolved", ...FINAL_STATUSES];

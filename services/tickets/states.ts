/** All possible changes of status. The model decides who may make them. */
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
/** The work in hand, which the desk shows. */
export const TO_DO: readonly TicketStatus[] = ["open", "in_progress"];
export const FINAL: readonly TicketStatus[] = ["closed", "cancelled"];
/** The statuses in which no work is left. */
export const OVER: readonly TicketStatus[] = ["resolved", ...FINAL];

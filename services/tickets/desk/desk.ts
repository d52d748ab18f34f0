/**
 * The derived fields by which ticket lists are filtered and sorted. They are stored in each ticket's `desk` field
 * whenever the ticket is written.
 * They are never null, because MongoDB can't answer a query for null from an index alone.
 */
import { extractWords } from "#shared/text/words";
import type { TicketDoc } from "../model.ts";
import { wasBreached } from "../sla.ts";
import { FINAL_STATUSES } from "../states.ts";

export const PRIORITIES = ["low", "normal", "high", "urgent"] as const;
/** The value that is stored instead of null if a ticket has no assignee or no team. */
export const UNASSIGNED = "";

export interface DeskFields {
  /** The priority as a number, from 0 (low) to 3 (urgent). */
  rank: number;
  /** The deadline for the solution. */
  dueAt: Date;
  /**
   * True while the time allowed for the solution is counting down. It is false while the ticket is deferred, done or
   * merged into another, and such a ticket is not overdue even after `dueAt`.
   */
  runs: boolean;
  /** True if any deadline for the first response or for the solution was missed. */
  breached: boolean;
  /** The assignee's id, or an empty string if the ticket is unassigned. */
  assignee: string;
  team: string;
  /** True if the ticket is a duplicate that was merged into another ticket. */
  merged: boolean;
  /** The ticket's number and the words of its title and description, for the text filter. */
  words: string[];
}

/**
 * The maximum number of words that are indexed for one ticket. The search service can find the remaining words of a
 * long text.
 */
const MAX_INDEXED_WORDS = 200;

export function buildDeskFields(ticket: TicketDoc): DeskFields {
  const { first_response, solution } = ticket.sla;
  return {
    rank: PRIORITIES.indexOf(ticket.priority),
    dueAt: solution.dueAt,
    runs:
      solution.leftMs === null &&
      solution.metAt === null &&
      !FINAL_STATUSES.includes(ticket.status),
    breached: wasBreached(first_response) || wasBreached(solution),
    assignee: ticket.assigneeId ?? UNASSIGNED,
    team: ticket.teamId ?? UNASSIGNED,
    merged: Boolean(ticket.mergedInto),
    words: [
      String(ticket.number),
      ...extractWords(`${ticket.title}\n${ticket.description}`),
    ].slice(0, MAX_INDEXED_WORDS),
  };
}

/**
 * The fields by which the desk finds and sorts tickets, derived whenever a ticket is written. They are never null,
 * because MongoDB can't answer queries for nullable fields from an index alone.
 */
import { extractWords } from "#shared/text/words";
import type { TicketDoc } from "../model.ts";
import { FINAL } from "../states.ts";

export const PRIORITIES = ["low", "normal", "high", "urgent"] as const;
/** Value for unassigned tickets. */
export const NOBODY = "";

export interface Desk {
  /** Rank of the priority; 0 is low. */
  rank: number;
  /** When the solution is due. */
  dueAt: Date;
  /** The solution's clock is running, so the ticket is overdue after `dueAt`. */
  runs: boolean;
  /** A response or solution was late. */
  breached: boolean;
  /** `NOBODY` if unassigned. */
  assignee: string;
  team: string;
  /** It is a duplicate that follows another ticket. */
  merged: boolean;
  /** Words of the title, description and number. */
  words: string[];
}

/** The remaining words of a long text can be found with the search service. */
const MOST_WORDS = 200;

export function deskOf(ticket: TicketDoc): Desk {
  const { first_response, solution } = ticket.sla;
  return {
    rank: PRIORITIES.indexOf(ticket.priority),
    dueAt: solution.dueAt,
    runs:
      solution.leftMs === null &&
      solution.metAt === null &&
      !FINAL.includes(ticket.status),
    breached: first_response.breachedAt !== null || solution.breachedAt !== null,
    assignee: ticket.assigneeId ?? NOBODY,
    team: ticket.teamId ?? NOBODY,
    merged: Boolean(ticket.mergedInto),
    words: [
      String(ticket.number),
      ...extractWords(`${ticket.title}\n${ticket.description}`),
    ].slice(0, MOST_WORDS),
  };
}

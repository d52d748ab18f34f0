import { buildQueueSpecs } from "#backbone/operations";
import { declareCollection } from "#shared/mongo/collection";

export interface TeamDoc {
  /** The name of its service, and so the first word of its queues. */
  _id: string;
  /** false: its login was removed. Its dead letters stay in the archive. */
  isActive: boolean;
}

export const teamsIn = declareCollection<TeamDoc>("teams");

/** Takes what the archive of the teams must learn: which replays they have handled, and which accounts were deleted. */
export const TEAMS_QUEUE = "teams.q";
/** Routing key with which a team reports that it has handled a replay. */
export const HANDLED_KEY = "handled";

/** Leads to the team's own queues. It replaces the default exchange, which leads to everybody's. */
export const directExchangeOf = (team: string): string => `${team}.direct`;

export const queueNamesOf = (team: string): string[] =>
  buildQueueSpecs(team).map(({ name }) => name);

import { buildQueueSpecs } from "#backbone/operations";
import { declareCollection } from "#shared/mongo/collection";

/** Another team whose application consumes the product's events from RabbitMQ. */
export interface TeamDoc {
  /** The name of the team's service. The names of the team's queues start with it. */
  _id: string;
  /** False if the team's RabbitMQ user has been removed. The team's dead letters then stay in the archive. */
  isActive: boolean;
}

export const teamCollection = declareCollection<TeamDoc>("teams");

/**
 * The queue on which the `ops` service receives two kinds of message: reports that an external team's application has
 * handled a replayed dead letter, and events about deleted users.
 */
export const TEAMS_QUEUE = "teams.q";
/** The routing key with which a team reports that it has handled a replayed dead letter. */
export const HANDLED_KEY = "handled";

/**
 * Returns the name of the exchange that routes only to the team's own queues. The team uses it instead of RabbitMQ's
 * default exchange, which can reach every queue.
 */
export const getDirectExchange = (team: string): string => `${team}.direct`;

export const listTeamQueues = (team: string): string[] =>
  buildQueueSpecs(team).map(({ name }) => name);

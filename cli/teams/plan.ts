/** Computes what another team's service gets in RabbitMQ: its queues, its bindings and its user's permissions. */

import type { Registry } from "#backbone/contracts";
import {
  buildQueueSpecs,
  EVENTS_EXCHANGE,
  mainQueueName,
  PARKED_QUEUE,
  QUORUM,
  type QueueSpec,
} from "#backbone/operations";
import { matches } from "#backbone/support";
import {
  getDirectExchange,
  HANDLED_KEY,
  listTeamQueues,
  TEAMS_QUEUE,
} from "../../services/ops/teams/team.ts";
import { StartError } from "../terminal/say.ts";

export interface Team {
  name: string;
  /** The patterns with which the team's queue is bound to the exchange for events, such as `payment.*`. */
  consumes: readonly string[];
  /** The routing keys that the team may publish, such as `visit.planned` or `visit.*`. */
  publishes: readonly string[];
}

export interface Binding {
  exchange: string;
  queue: string;
  key: string;
}

export interface TeamPlan {
  queues: QueueSpec[];
  bindings: Binding[];
  /**
   * RabbitMQ permissions: regular expressions for the queues and exchanges that the team may configure, write to and
   * read from.
   */
  permissions: { configure: string; write: string; read: string };
  /**
   * RabbitMQ topic permissions: regular expressions for the routing keys that the team may use on the exchange for
   * events.
   */
  topics: { exchange: string; write: string; read: string };
}

/**
 * A team's name must consist of lower-case letters. Otherwise its queues would not match the RabbitMQ permissions that
 * deploy/users.mjs gives our nodes.
 */
const NAME_PATTERN = /^[a-z]{2,30}$/;
const RESERVED_NAMES = ["amq", "parked", "teams"];
const BINDING_PATTERN = /^([a-z][a-z0-9_]*|\*|#)(\.([a-z][a-z0-9_]*|\*|#))*$/;
const ROUTING_KEY_PATTERN = /^[a-z][a-z0-9_]*\.([a-z][a-z0-9_]*|\*)$/;
/** AMQP's limit for a routing key, in bytes. */
const MAX_KEY_BYTES = 255;
/** A regular expression that never matches. `^$` would not do, because it matches the empty routing key. */
const MATCH_NOTHING = "(?!)";

/**
 * Checks the name of a team's service.
 * @throws StartError if the name is invalid, or is used by Residents itself
 */
export function checkName(name: string, registry: Registry): void {
  if (!NAME_PATTERN.test(name))
    throw new StartError(
      `"${name}" is no name for a team's service`,
      "use 2 to 30 letters from a to z",
    );
  if (registry.contract(name) || RESERVED_NAMES.includes(name))
    throw new StartError(`the name ${name} belongs to this product`, "choose another");
}

/**
 * Returns the queues, bindings and permissions that a team needs.
 * @throws StartError if the team's name, patterns or routing keys are invalid
 */
export function buildTeamPlan(team: Team, registry: Registry): TeamPlan {
  checkName(team.name, registry);
  checkKeys(team, registry);
  const { name, consumes, publishes } = team;
  const teamQueues = buildQueueSpecs(name);
  const directExchange = getDirectExchange(name);
  const erasureEvents = registry.events().filter(({ def }) => def.erases !== undefined);
  const bindToEvents = (queue: string, key: string): Binding => ({
    exchange: EVENTS_EXCHANGE,
    queue,
    key,
  });
  return {
    queues: [
      { name: PARKED_QUEUE, arguments: QUORUM },
      // All teams share this queue, through which the `ops` service learns of deleted users and of dead letters that a
      // team has handled. It has the same arguments as a dead-letter queue, so a message that keeps failing is moved to
      // the parked queue, where it waits for an operator.
      { name: TEAMS_QUEUE, arguments: (teamQueues[0] as QueueSpec).arguments },
      // `x-team` marks these queues as a team's, so that `npm run bindings` does not treat them as leftovers of an
      // earlier release.
      ...teamQueues.map((queue) => ({
        name: queue.name,
        arguments: { ...queue.arguments, "x-team": name },
      })),
    ],
    bindings: [
      ...erasureEvents.map(({ type }) => bindToEvents(TEAMS_QUEUE, type)),
      { exchange: directExchange, queue: TEAMS_QUEUE, key: HANDLED_KEY },
      ...listTeamQueues(name).map((queue) => ({
        exchange: directExchange,
        queue,
        key: queue,
      })),
      ...consumes.map((pattern) => bindToEvents(mainQueueName(name), pattern)),
    ],
    permissions: {
      // The team may not declare or bind anything, because it could then route any event to itself, or its own messages
      // to other services' queues.
      configure: MATCH_NOTHING,
      write: toPermissionPattern(
        publishes.length > 0 ? [directExchange, EVENTS_EXCHANGE] : [directExchange],
      ),
      read: toPermissionPattern([mainQueueName(name)]),
    },
    topics: {
      exchange: EVENTS_EXCHANGE,
      write: toPermissionPattern(publishes),
      read: MATCH_NOTHING,
    },
  };
}

/**
 * Returns a regular expression that matches exactly the given names, in which `*` stands for one word. It ends in `\z`,
 * because `$` would also allow a trailing line break.
 */
const toPermissionPattern = (names: readonly string[]): string =>
  names.length === 0
    ? MATCH_NOTHING
    : `^(${names.join("|").replaceAll(".", "\\.").replaceAll("*", "[^.]+")})\\z`;

function checkKeys({ consumes, publishes }: Team, registry: Registry): void {
  if (consumes.length + publishes.length === 0)
    throw new StartError(
      "the team would neither consume nor publish",
      "name its events with --consumes or --publishes",
    );
  for (const pattern of consumes)
    if (!BINDING_PATTERN.test(pattern) || pattern.length > MAX_KEY_BYTES)
      throw new StartError(
        `--consumes "${pattern}" is no binding pattern`,
        "write it like ticket.created, payment.* or *.created",
      );
  for (const key of publishes) {
    if (!ROUTING_KEY_PATTERN.test(key) || key.length > MAX_KEY_BYTES)
      throw new StartError(
        `--publishes "${key}" is no routing key`,
        "write it like visit.planned or visit.*",
      );
    const productEvent = registry.events().find(({ type }) => matches(key, type));
    if (productEvent && productEvent.type !== key)
      throw new StartError(
        `--publishes "${key}" includes ${productEvent.type}, an event of ${productEvent.owner}`,
        "name each event that the team may publish",
      );
  }
}

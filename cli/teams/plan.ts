/** Decides what a team gets in RabbitMQ: queues, bindings and the permissions of its login. */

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
  /** Binding patterns of its queue. */
  consumes: readonly string[];
  /** Routing keys: `visit.planned`, or `visit.*`. */
  publishes: readonly string[];
}

export interface Binding {
  exchange: string;
  queue: string;
  key: string;
}

export interface Plan {
  queues: QueueSpec[];
  bindings: Binding[];
  /** Regular expressions for names of queues and exchanges. */
  permissions: { configure: string; write: string; read: string };
  /** Regular expressions for routing keys on the exchange for events. */
  topics: { exchange: string; write: string; read: string };
}

/** Only such names match the permissions that deploy/users.mjs gives the nodes. */
const NAME = /^[a-z]{2,30}$/;
const RESERVED = ["amq", "parked", "teams"];
const PATTERN = /^([a-z][a-z0-9_]*|\*|#)(\.([a-z][a-z0-9_]*|\*|#))*$/;
const KEY = /^[a-z][a-z0-9_]*\.([a-z][a-z0-9_]*|\*)$/;
/** AMQP's limit for a routing key, in bytes. */
const MAX_KEY = 255;
/** Unlike `^$`, it does not even match the empty routing key. */
const NOTHING = "(?!)";

/** @throws StartError */
export function checkName(name: string, registry: Registry): void {
  if (!NAME.test(name))
    throw new StartError(
      `"${name}" is no name for a team's service`,
      "use 2 to 30 letters from a to z",
    );
  if (registry.contract(name) || RESERVED.includes(name))
    throw new StartError(`the name ${name} belongs to this product`, "choose another");
}

/** @throws StartError */
export function planOf(team: Team, registry: Registry): Plan {
  checkName(team.name, registry);
  checkKeys(team, registry);
  const { name, consumes, publishes } = team;
  const own = buildQueueSpecs(name);
  const direct = getDirectExchange(name);
  const erasing = registry.events().filter(({ def }) => def.erases !== undefined);
  const fromEvents = (queue: string, key: string): Binding => ({
    exchange: EVENTS_EXCHANGE,
    queue,
    key,
  });
  return {
    queues: [
      { name: PARKED_QUEUE, arguments: QUORUM },
      // Like a dead letter, what fails there again and again is parked.
      { name: TEAMS_QUEUE, arguments: (own[0] as QueueSpec).arguments },
      // The mark keeps `npm run bindings` from taking them for the queues of an earlier version.
      ...own.map((queue) => ({
        name: queue.name,
        arguments: { ...queue.arguments, "x-team": name },
      })),
    ],
    bindings: [
      ...erasing.map(({ type }) => fromEvents(TEAMS_QUEUE, type)),
      { exchange: direct, queue: TEAMS_QUEUE, key: HANDLED_KEY },
      ...listTeamQueues(name).map((queue) => ({ exchange: direct, queue, key: queue })),
      ...consumes.map((pattern) => fromEvents(mainQueueName(name), pattern)),
    ],
    permissions: {
      // Whoever may declare or bind can route other teams' events to themselves, or their own to others.
      configure: NOTHING,
      write: anyOf(publishes.length > 0 ? [direct, EVENTS_EXCHANGE] : [direct]),
      read: anyOf([mainQueueName(name)]),
    },
    topics: { exchange: EVENTS_EXCHANGE, write: anyOf(publishes), read: NOTHING },
  };
}

/** `\z`, because `$` also matches before a final line break. */
const anyOf = (names: readonly string[]): string =>
  names.length === 0
    ? NOTHING
    : `^(${names.join("|").replaceAll(".", "\\.").replaceAll("*", "[^.]+")})\\z`;

function checkKeys({ consumes, publishes }: Team, registry: Registry): void {
  if (consumes.length + publishes.length === 0)
    throw new StartError(
      "the team would neither consume nor publish",
      "name its events with --consumes or --publishes",
    );
  for (const pattern of consumes)
    if (!PATTERN.test(pattern) || pattern.length > MAX_KEY)
      throw new StartError(
        `--consumes "${pattern}" is no binding pattern`,
        "write it like ticket.created, payment.* or *.created",
      );
  for (const key of publishes) {
    if (!KEY.test(key) || key.length > MAX_KEY)
      throw new StartError(
        `--publishes "${key}" is no routing key`,
        "write it like visit.planned or visit.*",
      );
    const taken = registry.events().find(({ type }) => matches(key, type));
    if (taken && taken.type !== key)
      throw new StartError(
        `--publishes "${key}" includes ${taken.type}, an event of ${taken.owner}`,
        "name each event that the team may publish",
      );
  }
}

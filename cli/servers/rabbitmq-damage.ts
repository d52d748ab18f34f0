/** Decides whether a full disk has damaged the private RabbitMQ's data, and what a start without them would lose. */
import { DAY_MS, HOUR_MS } from "#backbone/basics";
import { PARKED_QUEUE, type PauseDoc } from "#backbone/operations";
import { RABBIT_USER } from "./rabbitmq-node.ts";

/** A start after which RabbitMQ has exited or stalled. */
export interface FailedStart {
  /** Whether the disk had room from the launch until the process ended. */
  hadRoom: boolean;
  isPortTaken: boolean;
  /** What RabbitMQ has logged since the launch. */
  output: string;
}

export const FAILED_STARTS_LIMIT = 2;

/** The error codes of Erlang and RabbitMQ for a taken port, a missing permission and a wrong version. */
const OTHER_CAUSES =
  /\b(eaddrinuse|eacces|eperm|erofs|incompatible_feature_flags|disabled_required_feature_flag|erlang_version_too_old|version_not_available)\b|Permission denied|accessible by owner only/;

/** Returns whether the disk has been full since the last good start, and nothing else explains the latest failures. */
export const isDamaged = (
  wasDiskFull: boolean,
  failedStarts: readonly FailedStart[],
): boolean =>
  wasDiskFull &&
  failedStarts.length >= FAILED_STARTS_LIMIT &&
  failedStarts
    .slice(-FAILED_STARTS_LIMIT)
    .every(
      ({ hadRoom, isPortTaken, output }) =>
        hadRoom && !isPortTaken && !OTHER_CAUSES.test(output),
    );

/** What RabbitMQ held when it last answered. The queues of Moleculer's transporter and temporary queues are left out. */
export interface Inventory {
  users: string[];
  queues: { vhost: string; name: string }[];
}

export interface Usage {
  /** It is undefined if RabbitMQ has never answered a supervisor that records it. */
  inventory: Inventory | undefined;
  /** The services of this installation. */
  services: readonly string[];
  /** The other teams that have a login. */
  teams: readonly string[];
  pauses: readonly Pick<PauseDoc, "service" | "kind" | "pausedAt">[];
  retention: { outboxDays: number; inboxDays: number };
  /** When the data were last set aside, in milliseconds. */
  setAsideAt: number | undefined;
}

/** Describes everything in RabbitMQ that the outboxes can't restore. */
export function listLosses(usage: Usage, now: number): string[] {
  const { inventory, services, teams, pauses, retention, setAsideAt = 0 } = usage;
  // The relay resends a lost event only once, and only within half the inbox's retention. The hour is for resending.
  const days = Math.min(retention.outboxDays, retention.inboxDays / 2);
  const restorableSince = Math.max(now - days * DAY_MS + HOUR_MS, setAsideAt);
  // `teams.q` belongs to Residents, and the queues of a registered team are named with the team.
  const knownOwners = [...services, ...teams, "teams"];
  const isKnown = ({ vhost, name }: Inventory["queues"][number]): boolean =>
    vhost === "events" && knownOwners.some((owner) => name.startsWith(`${owner}.`));
  const { users = [], queues = [] } = inventory ?? {};
  const losses = [
    ...teams.map((team) => `the login and the queues of the team ${team}`),
    ...(inventory ? [] : ["any users and queues that were added by hand"]),
    ...users
      .filter((user) => user !== RABBIT_USER)
      .filter((user) => !teams.some((team) => user === `team-${team}-events`))
      .map((user) => `the user ${user}`),
    ...queues
      .filter((queue) => !isKnown(queue))
      .map(({ name }) =>
        name === PARKED_QUEUE ? `the dead letters in ${name}` : `the queue ${name}`,
      ),
    ...pauses
      .filter(({ kind, pausedAt }) => !kind && pausedAt.getTime() < restorableSince)
      .map(
        ({ service }) =>
          `the events from before ${new Date(restorableSince).toISOString()} that have waited for the paused service ${service}`,
      ),
  ];
  return [...new Set(losses)];
}

/**
 * Creates the queues and the RabbitMQ user for another team's service, or revokes its access. Both are safe to repeat.
 */
import { EVENTS_EXCHANGE, mainQueueName } from "#backbone/operations";
import { getDirectExchange } from "../../services/ops/teams/team.ts";
import { StartError } from "../terminal/say.ts";
import type { ManagementClient } from "./management.ts";
import type { TeamPlan } from "./plan.ts";

/**
 * Returns the name of a team's RabbitMQ user. It includes the vhost, because users are global in RabbitMQ, and one
 * broker may serve several installations.
 */
export const buildUserName = (team: string, { vhost }: ManagementClient): string =>
  `team-${team}-${vhost}`;

export const hasLogin = async (api: ManagementClient, team: string): Promise<boolean> =>
  (await api.get(["users", buildUserName(team, api)])) !== undefined;

/**
 * Checks that the vhost has the exchange for events.
 * @throws StartError if the exchange is missing
 */
export async function checkVhost(api: ManagementClient): Promise<void> {
  if (await api.get(["exchanges", api.vhost, EVENTS_EXCHANGE])) return;
  throw new StartError(
    `the vhost ${api.vhost} has no exchange ${EVENTS_EXCHANGE}`,
    "start the product once, or correct EVENTS_VHOST",
  );
}

/**
 * Creates the team's queues, exchange and bindings, and then deletes the event bindings that the plan does not list. In
 * this order, no event is missed while one pattern replaces another.
 */
export async function declareTopology(
  api: ManagementClient,
  team: string,
  plan: TeamPlan,
): Promise<void> {
  const { vhost } = api;
  for (const queue of plan.queues)
    await api.write("PUT", ["queues", vhost, queue.name], {
      durable: true,
      arguments: queue.arguments,
    });
  await api.write("PUT", ["exchanges", vhost, getDirectExchange(team)], {
    type: "direct",
    durable: true,
  });
  for (const { exchange, queue, key } of plan.bindings)
    await api.write("POST", buildBindingsPath(api, exchange, queue), {
      routing_key: key,
    });
  const eventBindings = plan.bindings.filter(
    ({ exchange, queue }) =>
      exchange === EVENTS_EXCHANGE && queue === mainQueueName(team),
  );
  await unbindExcept(
    api,
    team,
    eventBindings.map(({ key }) => key),
  );
}

/**
 * Sets the permissions of the team's RabbitMQ user.
 * @param password creates the user or replaces its password. If it is undefined, the user must exist already.
 */
export async function grantAccess(
  api: ManagementClient,
  team: string,
  { topics, permissions }: TeamPlan,
  password: string | undefined,
): Promise<void> {
  const user = buildUserName(team, api);
  if (password !== undefined)
    await api.write("PUT", ["users", user], { password, tags: "" });
  // The topic permissions are set first, because a user without any may publish with every routing key.
  await api.write("PUT", ["topic-permissions", api.vhost, user], topics);
  await api.write("PUT", ["permissions", api.vhost, user], permissions);
}

/**
 * Deletes the team's user, exchange and event bindings. RabbitMQ then closes the user's connections. The queues and
 * their messages stay.
 */
export async function revokeAccess(api: ManagementClient, team: string): Promise<void> {
  await api.delete(["users", buildUserName(team, api)]);
  await api.delete(["exchanges", api.vhost, getDirectExchange(team)]);
  await unbindExcept(api, team, []);
}

const buildBindingsPath = (
  { vhost }: ManagementClient,
  exchange: string,
  queue: string,
): string[] => ["bindings", vhost, "e", exchange, "q", queue];

async function unbindExcept(
  api: ManagementClient,
  team: string,
  patterns: readonly string[],
): Promise<void> {
  const path = buildBindingsPath(api, EVENTS_EXCHANGE, mainQueueName(team));
  const bindings = await api.get<{ routing_key: string; properties_key: string }[]>(path);
  for (const { routing_key, properties_key } of bindings ?? [])
    if (!patterns.includes(routing_key)) await api.delete([...path, properties_key]);
}

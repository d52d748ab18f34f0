/** Gives a team its queues and its login in RabbitMQ, or takes the login away. Both can be repeated. */
import { EVENTS_EXCHANGE, mainQueueName } from "#backbone/operations";
import { getDirectExchange } from "../../services/ops/teams/team.ts";
import { StartError } from "../terminal/say.ts";
import type { Management } from "./management.ts";
import type { Plan } from "./plan.ts";

/** Users belong to the whole broker, which may serve several installations. */
export const userOf = (team: string, { vhost }: Management): string =>
  `team-${team}-${vhost}`;

export const hasLogin = async (api: Management, team: string): Promise<boolean> =>
  (await api.get(["users", userOf(team, api)])) !== undefined;

/** @throws StartError */
export async function checkVhost(api: Management): Promise<void> {
  if (await api.get(["exchanges", api.vhost, EVENTS_EXCHANGE])) return;
  throw new StartError(
    `the vhost ${api.vhost} has no exchange ${EVENTS_EXCHANGE}`,
    "start the product once, or correct EVENTS_VHOST",
  );
}

/** Makes the team's bindings those of the plan. New ones come first, so that no event falls between two patterns. */
export async function declare(api: Management, team: string, plan: Plan): Promise<void> {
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
    await api.write("POST", bindingsOf(api, exchange, queue), { routing_key: key });
  const wanted = plan.bindings.filter(
    ({ exchange, queue }) =>
      exchange === EVENTS_EXCHANGE && queue === mainQueueName(team),
  );
  await unbindExcept(
    api,
    team,
    wanted.map(({ key }) => key),
  );
}

/** @param password undefined: the login exists and keeps its password */
export async function admit(
  api: Management,
  team: string,
  { topics, permissions }: Plan,
  password: string | undefined,
): Promise<void> {
  const user = userOf(team, api);
  if (password !== undefined)
    await api.write("PUT", ["users", user], { password, tags: "" });
  // In this order, because a login without topic permissions may publish every key.
  await api.write("PUT", ["topic-permissions", api.vhost, user], topics);
  await api.write("PUT", ["permissions", api.vhost, user], permissions);
}

/** RabbitMQ closes the connections of a deleted user. The queues keep what they hold. */
export async function dismiss(api: Management, team: string): Promise<void> {
  await api.delete(["users", userOf(team, api)]);
  await api.delete(["exchanges", api.vhost, getDirectExchange(team)]);
  await unbindExcept(api, team, []);
}

const bindingsOf = ({ vhost }: Management, exchange: string, queue: string): string[] => [
  "bindings",
  vhost,
  "e",
  exchange,
  "q",
  queue,
];

async function unbindExcept(
  api: Management,
  team: string,
  patterns: readonly string[],
): Promise<void> {
  const path = bindingsOf(api, EVENTS_EXCHANGE, mainQueueName(team));
  const found = await api.get<{ routing_key: string; properties_key: string }[]>(path);
  for (const { routing_key, properties_key } of found ?? [])
    if (!patterns.includes(routing_key)) await api.delete([...path, properties_key]);
}

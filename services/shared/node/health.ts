/** A node's health, with what the supervisor has found out about a private RabbitMQ whose data are damaged. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { ServiceBroker } from "moleculer";
import { checkHealth, type Health, type Problem } from "#backbone/operations";

export type RabbitDamage = Pick<Problem, "message" | "remedy">;

/** The supervisor keeps this file while RabbitMQ's damaged data wait for an operator's decision. */
export const getDamageFile = (dataDir: string): string =>
  join(dataDir, "rabbitmq", "damage.json");

export const readRabbitDamage = (dataDir: string): Promise<RabbitDamage | undefined> =>
  readFile(getDamageFile(dataDir), "utf8")
    .then(JSON.parse)
    .catch(() => undefined);

export async function checkNodeHealth(
  broker: ServiceBroker,
  isStopping = false,
): Promise<Health> {
  const health = await checkHealth(broker, isStopping);
  const damage =
    health.status !== "ready" && (await readRabbitDamage(broker.backbone.env.DATA_DIR));
  if (!damage) return health;
  const code = "rabbitmq_unavailable";
  const others = health.problems.filter((problem) => problem.code !== code);
  return { ...health, problems: [{ code, subject: "rabbitmq", ...damage }, ...others] };
}

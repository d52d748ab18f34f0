/** Reports what a full disk has done to the data of the private RabbitMQ. */
import { readRabbitDamage } from "#shared/node/health";
import { rabbitFolder } from "../servers/rabbitmq.ts";
import { describeSetAside, listSetAsideFolders } from "../servers/rabbitmq-recovery.ts";
import { Advice } from "../terminal/report.ts";
import { StartError } from "../terminal/say.ts";

export async function checkRabbitData(dataDir: string): Promise<string> {
  const damage = await readRabbitDamage(dataDir);
  if (damage) throw new StartError(damage.message, damage.remedy);
  const folders = listSetAsideFolders(rabbitFolder(dataDir));
  if (folders.length === 0) return "no damage is known";
  throw new Advice(
    describeSetAside(folders),
    "delete the old data once events flow again, because they contain personal data",
  );
}

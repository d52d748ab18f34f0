/** Checks what events need: rights in MongoDB, the relay, queues and consumers. */
import { newId } from "#backbone/basics";
import { mainQueueName, readReleases } from "#backbone/operations";
import { listOmitted } from "#shared/installation/optional-services";
import { events } from "../../services/analytics/repository.ts";
import { contracts } from "../../services/contracts.ts";
import { teamCollection } from "../../services/ops/teams/team.ts";
import { consumedAmong, findUnreadQueues } from "../backup/queues.ts";
import { commandLine } from "../installation/command-line.ts";
import { type Databases, writeAs } from "../installation/transaction.ts";
import { findStreamRefusal } from "../servers/mongo-check.ts";
import { becomesReady } from "../system/becomes-ready.ts";
import { Advice } from "../terminal/report.ts";
import { StartError, seconds } from "../terminal/say.ts";
import { listPausedConsumers } from "./pauses.ts";

const ARRIVAL_MS = 15_000;
const ACTIONS = ["find", "insert", "update", "remove", "createIndex", "collMod"];

interface Privilege {
  resource: { db?: string; collection?: string; anyResource?: true };
  actions: string[];
}

export async function checkRights(
  { client, prefix }: Databases,
  runsRelay: boolean,
): Promise<string> {
  const { authInfo } = await client
    .db("admin")
    .command({ connectionStatus: 1, showPrivileges: true });
  if (authInfo.authenticatedUsers.length === 0) return "MONGO_URL names no user";
  const privileges: Privilege[] = authInfo.authenticatedUserPrivileges;
  const isGranted = (db: string, action: string): boolean =>
    privileges.some(
      ({ resource, actions }) =>
        (resource.anyResource ||
          (resource.collection === "" && (resource.db === "" || resource.db === db))) &&
        (actions.includes(action) || actions.includes("anyAction")),
    );
  const remedy = `use the user ${prefix}-relay that deploy/users.mjs makes, or grant the same`;
  for (const { service } of contracts) {
    const missing = ACTIONS.filter(
      (action) => !isGranted(`${prefix}_${service}`, action),
    );
    if (missing.length > 0)
      throw new StartError(
        `MongoDB's user lacks ${missing.join(", ")} on ${prefix}_${service}`,
        remedy,
      );
  }
  if (!runsRelay) return "MongoDB's user may write all databases";
  const refusal = await findStreamRefusal(client);
  if (refusal) throw new StartError(refusal, remedy);
  return "MongoDB's user may write all databases and follow their changes";
}

/** Publishes a real event, which has no effect but its entry in the event log. */
export async function checkDelivery(databases: Databases): Promise<string> {
  if ((await listPausedConsumers(databases)).includes("analytics"))
    throw new Advice(
      "No test event is sent while analytics is paused",
      "resume it first",
    );
  const since = performance.now();
  const checkupId = newId();
  const eventId = await writeAs(databases, "ops", "system:doctor", async (tx) =>
    tx.publish(
      "checkup.started",
      { checkupId },
      { aggregateId: checkupId, aggregateVersion: 1 },
    ),
  );
  const log = events(databases.client.db(`${databases.prefix}_analytics`));
  if (
    await becomesReady(
      ARRIVAL_MS,
      async () => (await log.findOne({ _id: eventId })) !== null,
    )
  )
    return `a test event has passed outbox, relay, RabbitMQ and consumer in ${seconds(since)}`;
  throw new StartError(
    `A test event has not arrived within ${ARRIVAL_MS / 1_000} s`,
    `\`event ${eventId}\` in \`${commandLine("repl")}\` shows where it waits, and why`,
  );
}

/** The record tells which optional services there are, because the nodes may have other settings than this command. */
export async function checkConsumers(
  amqpUrl: string,
  databases: Databases,
): Promise<string> {
  const { client, prefix } = databases;
  const releases = await readReleases(client.db(`${prefix}_relay`));
  const omitted = listOmitted({ OPTIONAL_SERVICES: releases.map((one) => one.service) });
  const paused = await listPausedConsumers(databases);
  const expected = contracts.flatMap(({ service, consumes }) =>
    consumes.length > 0 && ![...omitted, ...paused].includes(service) ? service : [],
  );
  const consumed = await consumedAmong(amqpUrl, expected);
  const idle = expected.filter((service) => !consumed.includes(service));
  if (idle.length > 0)
    throw new StartError(
      `Nobody consumes the events of ${idle.join(", ")}`,
      "check SERVICES, and see the logs of the nodes",
    );
  await checkTeamQueues(amqpUrl, databases);
  return `all ${expected.length} queues${paused.length > 0 ? " without a pause" : ""} are consumed`;
}

/** A team's service is not part of this installation, so its absence is advice, and no fault. @throws Advice */
async function checkTeamQueues(
  amqpUrl: string,
  { client, prefix }: Databases,
): Promise<void> {
  const teams = await teamCollection(client.db(`${prefix}_ops`)).distinct("_id", {
    isActive: true,
  });
  if (teams.length === 0) return;
  const unread = await findUnreadQueues(
    amqpUrl,
    teams.map((team) => mainQueueName(team)),
  );
  if (unread.length > 0)
    throw new Advice(
      `The queues of Residents are consumed, but nobody reads the messages in ${unread.join(", ")}`,
      "ask the team whether its service is running, and whether it tries every RabbitMQ host",
    );
}

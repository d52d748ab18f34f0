/**
 * Checks what the delivery of events depends on: the MongoDB user's privileges, the relay that publishes the outboxes,
 * and the queues with their consumers.
 */
import { newId } from "#backbone/basics";
import { mainQueueName, readReleases } from "#backbone/operations";
import { listOmitted } from "#shared/installation/optional-services";
import { events } from "../../services/analytics/repository.ts";
import { contracts } from "../../services/contracts.ts";
import { teamCollection } from "../../services/ops/teams/team.ts";
import { findRunningServices, findUnservedQueues } from "../backup/queues.ts";
import { commandLine, describeTeamRepair } from "../installation/command-line.ts";
import { type Databases, runTransactionAs } from "../installation/transaction.ts";
import { findChangeStreamProblem } from "../servers/mongo-check.ts";
import { waitUntilReady } from "../system/wait-until-ready.ts";
import { Advice } from "../terminal/report.ts";
import { formatElapsed, StartError } from "../terminal/say.ts";
import { listPausedConsumers } from "./pauses.ts";

const ARRIVAL_TIMEOUT_MS = 15_000;
const REQUIRED_ACTIONS = ["find", "insert", "update", "remove", "createIndex", "collMod"];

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
    const missingActions = REQUIRED_ACTIONS.filter(
      (action) => !isGranted(`${prefix}_${service}`, action),
    );
    if (missingActions.length > 0)
      throw new StartError(
        `MongoDB's user lacks ${missingActions.join(", ")} on ${prefix}_${service}`,
        remedy,
      );
  }
  if (!runsRelay) return "MongoDB's user may write all databases";
  const rejection = await findChangeStreamProblem(client);
  if (rejection) throw new StartError(rejection, remedy);
  return "MongoDB's user may write all databases and follow their changes";
}

/** Publishes a real test event, and waits until it appears in the event log. The event has no other effect. */
export async function checkDelivery(databases: Databases): Promise<string> {
  if ((await listPausedConsumers(databases)).includes("analytics"))
    throw new Advice(
      "No test event is sent while analytics is paused",
      "resume it first",
    );
  const startedAt = performance.now();
  const checkupId = newId();
  const eventId = await runTransactionAs(databases, "ops", "system:doctor", async (tx) =>
    tx.publish(
      "checkup.started",
      { checkupId },
      { aggregateId: checkupId, aggregateVersion: 1 },
    ),
  );
  const eventLog = events(databases.client.db(`${databases.prefix}_analytics`));
  if (
    await waitUntilReady(
      ARRIVAL_TIMEOUT_MS,
      async () => (await eventLog.findOne({ _id: eventId })) !== null,
    )
  )
    return `a test event has passed outbox, relay, RabbitMQ and consumer in ${formatElapsed(startedAt)}`;
  throw new StartError(
    `A test event has not arrived within ${ARRIVAL_TIMEOUT_MS / 1_000} s`,
    `\`event ${eventId}\` in \`${commandLine("repl")}\` shows where it waits, and why`,
  );
}

/**
 * Checks that each service's queue has a consumer, unless an operator has paused the service. Which optional services
 * are installed is read from the database, because the nodes may run with other settings than this command.
 */
export async function checkConsumers(
  amqpUrl: string,
  databases: Databases,
): Promise<string> {
  const { client, prefix } = databases;
  const releases = await readReleases(client.db(`${prefix}_relay`));
  const omittedServices = listOmitted({
    OPTIONAL_SERVICES: releases.map((release) => release.service),
  });
  const pausedServices = await listPausedConsumers(databases);
  const expectedServices = contracts.flatMap(({ service, consumes }) =>
    consumes.length > 0 && ![...omittedServices, ...pausedServices].includes(service)
      ? service
      : [],
  );
  const runningServices = await findRunningServices(amqpUrl, expectedServices);
  const stoppedServices = expectedServices.filter(
    (service) => !runningServices.includes(service),
  );
  if (stoppedServices.length > 0)
    throw new StartError(
      `Nobody consumes the events of ${stoppedServices.join(", ")}`,
      "check SERVICES, and see the logs of the nodes",
    );
  await checkTeamQueues(amqpUrl, databases);
  return `all ${expectedServices.length} queues${pausedServices.length > 0 ? " without a pause" : ""} are consumed`;
}

/**
 * Checks that the queues of other teams' services are being read. Those services are not part of this installation, so
 * an unread queue is only a warning.
 * @throws StartError if a queue is missing, as after a restore or `reset-rabbitmq`
 * @throws Advice if a queue has messages but no consumer
 */
async function checkTeamQueues(
  amqpUrl: string,
  { client, prefix }: Databases,
): Promise<void> {
  const teams = await teamCollection(client.db(`${prefix}_ops`)).distinct("_id", {
    isActive: true,
  });
  if (teams.length === 0) return;
  const { missingQueues, unreadQueues } = await findUnservedQueues(
    amqpUrl,
    teams.map((team) => mainQueueName(team)),
  );
  if (missingQueues.length > 0)
    throw new StartError(
      `Another team gets no events, because RabbitMQ lacks ${missingQueues.join(", ")}`,
      `${describeTeamRepair()}; if the team is gone, run that command with its name and --remove`,
    );
  if (unreadQueues.length > 0)
    throw new Advice(
      `The queues of Residents are consumed, but nobody reads the messages in ${unreadQueues.join(", ")}`,
      "ask the team whether its service is running, and whether it tries every RabbitMQ host",
    );
}

/**
 * `npm run team -- NAME --consumes PATTERNS --publishes KEYS`: gives the service of another team its queues and a RabbitMQ
 * login that is limited to them. Running it again replaces the patterns and keys. See docs/developers/integrating.md.
 *
 *   --consumes, --publishes         separated by commas: ticket.created,payment.*
 *   --new-password                  replace the password of an existing login
 *   --remove                        delete the login and the bindings
 *   RABBITMQ_ROOT_URL, EVENTS_VHOST management API with login; default: the server of `npm start`
 *   MONGO_URL, DB_PREFIX            where the team is registered; default: the server of `npm start`
 */
import { randomBytes } from "node:crypto";
import { parseArgs } from "node:util";
import { parseAmqpUrls } from "#backbone/support";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../../services/contracts.ts";
import { listTeamQueues, teamCollection } from "../../services/ops/teams/team.ts";
import { commandLine } from "../installation/command-line.ts";
import { WORK_DIR } from "../installation/folders.ts";
import { loadIntoEnvironment } from "../installation/load-settings.ts";
import { connectToMongo } from "../servers/connect.ts";
import {
  buildUserName,
  checkVhost,
  declareTopology,
  grantAccess,
  hasLogin,
  revokeAccess,
} from "../teams/grant.ts";
import { createManagementClient, type ManagementClient } from "../teams/management.ts";
import { buildTeamPlan, checkName, type Team } from "../teams/plan.ts";
import { run, StartError, say, warn } from "../terminal/say.ts";

const registry = createRegistry(contracts);

run(async () => {
  const { team, remove, newPassword } = readArguments();
  const { name } = team;
  checkName(name, registry);
  const plan = remove ? undefined : buildTeamPlan(team, registry);
  loadIntoEnvironment(WORK_DIR, ["RABBITMQ_ROOT_URL", "EVENTS_VHOST"]);
  const mongo = await connectToMongo({ mayBeNew: false });
  try {
    const teams = teamCollection(mongo.client.db(`${mongo.prefix}_ops`));
    const servers = mongo.amqpUrl
      ? parseAmqpUrls(mongo.amqpUrl).map((url) => new URL(url))
      : [];
    const api = createManagementClient(process.env, mongo.dataDir, servers[0] ?? null);
    await checkVhost(api);
    if (!plan) {
      if (!(await teams.findOne({ _id: name })))
        throw new StartError(`there is no team ${name}`, "correct the name");
      await revokeAccess(api, name);
      await teams.updateOne({ _id: name }, { $set: { isActive: false } });
      say(`${name} has no login and no bindings any more`);
      return say(
        `delete its queues once they are empty: ${listTeamQueues(name).join(", ")}`,
      );
    }
    await declareTopology(api, name, plan);
    await teams.updateOne({ _id: name }, { $set: { isActive: true } }, { upsert: true });
    const needsPassword = newPassword || !(await hasLogin(api, name));
    const password = needsPassword ? randomBytes(24).toString("hex") : undefined;
    await grantAccess(api, name, plan, password);
    printTeam(team);
    if (password === undefined)
      say("the password is unchanged; --new-password replaces it");
    else printLogin(api, name, password, servers);
  } finally {
    await mongo.close();
  }
});

function readArguments(): { team: Team; remove: boolean; newPassword: boolean } {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      consumes: { type: "string", multiple: true, default: [] },
      publishes: { type: "string", multiple: true, default: [] },
      "new-password": { type: "boolean", default: false },
      remove: { type: "boolean", default: false },
    },
  });
  const [name, ...extraArguments] = positionals;
  if (name === undefined || extraArguments.length > 0)
    throw new StartError(
      "the command needs one name of a service",
      commandLine("team", "visits --consumes 'ticket.created' --publishes 'visit.*'"),
    );
  const parseList = (texts: string[]): string[] => [
    ...new Set(texts.flatMap((text) => text.split(",")).map((item) => item.trim())),
  ];
  return {
    team: {
      name,
      consumes: parseList(values.consumes),
      publishes: parseList(values.publishes),
    },
    remove: values.remove,
    newPassword: values["new-password"],
  };
}

function printTeam({ name, consumes, publishes }: Team): void {
  say(`queues: ${listTeamQueues(name).join(", ")}`);
  say(`consumes: ${consumes.join(", ") || "nothing"}`);
  say(`publishes: ${publishes.join(", ") || "nothing"}`);
  for (const key of publishes) {
    const owner = registry.event(key)?.owner;
    if (owner)
      warn(`${key} is an event of ${owner}; every consumer will trust ${name} with it`);
  }
}

/**
 * Prints the URLs with which the team connects to RabbitMQ. `AMQP_URL` names only the first host, because most clients
 * don't accept a list.
 * @param servers the URLs that Residents itself uses for RabbitMQ, or an empty list if they are unknown
 */
function printLogin(
  api: ManagementClient,
  team: string,
  password: string,
  servers: readonly URL[],
): void {
  const user = encodeURIComponent(buildUserName(team, api));
  const urls = (
    servers.length > 0 ? servers : [{ protocol: "amqp:", host: api.hostname }]
  ).map(
    ({ protocol, host }) =>
      `${protocol}//${user}:${password}@${host}/${encodeURIComponent(api.vhost)}`,
  );
  say(`shown only now: AMQP_URL=${urls[0]}`);
  if (urls.length > 1)
    say(`one URL for each host, to be tried in turn: AMQP_URLS=${urls.join(",")}`);
}

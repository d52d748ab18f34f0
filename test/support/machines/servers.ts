/** What the page leaves to the operator: both clusters with an administrator, and a Caddy for its site. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { MongoClient } from "mongodb";
import { isListening } from "../../../cli/system/ports.ts";
import { startServer } from "../../../cli/system/processes.ts";
import { readAdvisedSettings } from "../../../proof/faults/partitions/broker.ts";
import { ELECTION_SETTINGS } from "../../../proof/world/mongo-set.ts";
import { waitFor } from "../../../proof/world/waits.ts";
import { ensureTool } from "../../../scripts/testing/tools.ts";
import type { Host } from "./host.ts";

/** For a placeholder of the page. It has characters that mean something to a shell, a URL or `.env`. */
export const makePassword = (placeholder: string): string => `${placeholder} #$1@/`;

/** A question that fails counts as a no, because servers come and go. */
export function until<T>(
  what: string,
  find: () => T | Promise<T>,
): Promise<NonNullable<T>> {
  let failure: unknown;
  const attempt = () =>
    Promise.try(find).catch((error: unknown) => {
      failure = error;
    });
  return waitFor(attempt, {
    deadlineMs: 300_000,
    everyMs: 1_000,
    message: () => `${what} (${failure})`,
  });
}

/** @returns a client with the administrator's login */
export async function startMongoSet(hosts: Host[]): Promise<MongoClient> {
  for (const host of hosts) await host.startMongod();
  // Until there is a user, mongod trusts a local connection.
  const socket = encodeURIComponent(join(hosts[0].folder, "mongodb-27017.sock"));
  await using local = new MongoClient(`mongodb://${socket}/?directConnection=true`, {
    serverSelectionTimeoutMS: 120_000,
  });
  // The first host is the primary when its power is cut.
  const members = hosts.map(({ name }, _id) => ({
    _id,
    host: name,
    priority: _id === 0 ? 2 : 1,
  }));
  const password = makePassword("mongo-root-password");
  for (const command of [
    { replSetInitiate: { _id: "rs0", members, settings: ELECTION_SETTINGS } },
    { createUser: "root", pwd: password, roles: ["root"] },
  ])
    await until("the replica set", () => local.db("admin").command(command));
  return new MongoClient(`mongodb://${hosts.map(({ name }) => name)}/?replicaSet=rs0`, {
    auth: { username: "root", password },
    socketTimeoutMS: 20_000,
  });
}

export async function startBrokers([{ broker: seed }, ...others]: Host[]): Promise<void> {
  await seed.start(readAdvisedSettings());
  for (const { broker } of others) await broker.start(readAdvisedSettings(), seed);
  await seed.run(
    "rabbitmqctl",
    "add_user",
    "root",
    makePassword("rabbitmq-root-password"),
  );
  await seed.run("rabbitmqctl", "set_user_tags", "root", "administrator");
}

/** Caddy is its own authority here. This process trusts it, and `ca.pem` has its certificate for the hosts. */
export async function startCaddy(folder: string, site: string): Promise<void> {
  const file = join(folder, "Caddyfile");
  writeFileSync(file, `{\nadmin off\nlocal_certs\nskip_install_trust\n}\n${site}`);
  startServer({
    file: await ensureTool("caddy"),
    args: ["run", "--config", file],
    env: { HOME: folder, XDG_DATA_HOME: folder },
    log: join(folder, "caddy.log"),
  });
  const root = join(folder, "caddy/pki/authorities/local/root.crt");
  await until("Caddy", () => existsSync(root) && isListening(443));
  const certificate = readFileSync(root, "utf8");
  writeFileSync(join(folder, "ca.pem"), certificate);
  setDefaultCACertificates([certificate]);
}

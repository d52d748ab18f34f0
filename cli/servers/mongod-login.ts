/**
 * Sets up authentication for the mongod that Residents starts itself. Listening only on loopback is not enough, because
 * every user of the machine can reach a loopback port.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Db, MongoClientOptions } from "mongodb";
import { ensureSecret } from "../installation/secrets.ts";

const USER = "residents";
/** The MongoDB roles that the nodes and the commands `backup` and `restore` need. */
const ROLES = [
  "readWriteAnyDatabase",
  "dbAdminAnyDatabase",
  "hostManager",
  "clusterMonitor",
];

export interface MongodLogin {
  /** The command-line arguments that make mongod require authentication. */
  args: string[];
  /**
   * Client options that log in as MongoDB's internal user, with the replica set's key. This works before any user
   * exists, so the server never has to run without authentication.
   */
  systemUserOptions: MongoClientOptions;
  /** The credentials for a connection URL, in the form `user:password@`. */
  userInfo: string;
  ensureUser: (admin: Db) => Promise<void>;
}

/**
 * Returns the credentials for mongod, and generates them on first use. Returns undefined if authentication is not
 * required and has never been enabled for this data directory.
 */
export function prepareLogin(
  dataDir: string,
  isRequired: boolean,
): MongodLogin | undefined {
  const keyFile = join(dataDir, "mongo-key");
  if (!isRequired && !existsSync(keyFile)) return undefined;
  const pwd = ensureSecret(join(dataDir, "mongo-password"));
  return {
    args: ["--keyFile", keyFile, "--setParameter", "enableLocalhostAuthBypass=false"],
    systemUserOptions: {
      auth: { username: "__system", password: ensureSecret(keyFile) },
      authSource: "local",
    },
    userInfo: `${USER}:${pwd}@`,
    async ensureUser(admin) {
      const { users } = await admin.command({ usersInfo: USER });
      const commandName = users.length > 0 ? "updateUser" : "createUser";
      await admin.command({ [commandName]: USER, pwd, roles: ROLES });
    },
  };
}

/** Access control for a private mongod, because every user of the machine can reach a loopback port. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Db, MongoClientOptions } from "mongodb";
import { ensureSecret } from "../installation/secrets.ts";

const USER = "residents";
/** For nodes, backup and restore. */
const ROLES = [
  "readWriteAnyDatabase",
  "dbAdminAnyDatabase",
  "hostManager",
  "clusterMonitor",
];

export interface MongodLogin {
  /** For mongod. */
  args: string[];
  /** Logs in with the replica set's key, which works before any user exists. So the server is never open. */
  asMember: MongoClientOptions;
  /** `user:password@` */
  userInfo: string;
  ensureUser: (admin: Db) => Promise<void>;
}

/** @returns undefined if none is required. Data that have had a login keep it. */
export function prepareLogin(
  dataDir: string,
  isRequired: boolean,
): MongodLogin | undefined {
  const keyFile = join(dataDir, "mongo-key");
  if (!isRequired && !existsSync(keyFile)) return undefined;
  const pwd = ensureSecret(join(dataDir, "mongo-password"));
  return {
    args: ["--keyFile", keyFile, "--setParameter", "enableLocalhostAuthBypass=false"],
    asMember: {
      auth: { username: "__system", password: ensureSecret(keyFile) },
      authSource: "local",
    },
    userInfo: `${USER}:${pwd}@`,
    async ensureUser(admin) {
      const { users } = await admin.command({ usersInfo: USER });
      const verb = users.length > 0 ? "updateUser" : "createUser";
      await admin.command({ [verb]: USER, pwd, roles: ROLES });
    },
  };
}

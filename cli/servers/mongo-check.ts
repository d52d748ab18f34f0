/** Checks whether a MongoDB server is reachable and suitable for Residents. */
import { setTimeout as delay } from "node:timers/promises";
import { MongoClient } from "mongodb";
import {
  buildTlsHint,
  explainTlsError,
  isAuthFailure,
  MONGO_TLS,
  messageOfError,
} from "#backbone/support";
import { StartError, warn, warnOnce } from "../terminal/say.ts";
import { findPatch, LATEST } from "./versions.ts";

export interface MongoServerInfo {
  version: string;
  setName: string | undefined;
  isMongos: boolean;
}

export type Assessment =
  { ok: true; warning?: string } | { ok: false; reason: string; remedy: string };

/**
 * Decides whether Residents can use a server. It must be MongoDB 6.0 or later, and a replica set or sharded cluster,
 * because transactions and change streams need that. Version 6 gives a warning, and so does a patch version that is
 * older than any that Residents downloads.
 */
export function assessMongo({ version, setName, isMongos }: MongoServerInfo): Assessment {
  const major = Number.parseInt(version, 10);
  const remedy = `use MongoDB ${LATEST.MongoDB[0]} or later`;
  if (major < 6) return { ok: false, reason: `MongoDB ${version} is too old`, remedy };
  if (!setName && !isMongos) {
    return {
      ok: false,
      reason: "MongoDB is a standalone server, without transactions and change streams",
      remedy:
        "start it with --replSet rs0, run rs.initiate() once, and put ?replicaSet=rs0 into MONGO_URL",
    };
  }
  return major === 6 || findPatch("MongoDB", version)
    ? {
        ok: true,
        warning: `MongoDB ${version} lacks security fixes; in production, ${remedy}`,
      }
    : { ok: true };
}

const RETRY_DELAY_MS = 2_000;

/**
 * Waits until the server responds, checks that it is suitable, and returns its version and topology. Throws at once if
 * waiting can't help, as with a wrong password, or if `waits` is false.
 */
export async function checkMongo(
  url: string,
  name = "MONGO_URL",
  { waits = true } = {},
): Promise<MongoServerInfo> {
  for (;;) {
    const client = new MongoClient(url, {
      serverSelectionTimeoutMS: 2_000,
      connectTimeoutMS: 2_000,
      directConnection: !/replicaSet=|,/.test(url) && !url.startsWith("mongodb+srv"),
    });
    try {
      const serverInfo = await fetchServerInfo(client);
      const assessment = assessMongo(serverInfo);
      if (!assessment.ok)
        throw new StartError(`${assessment.reason} (${name})`, assessment.remedy);
      if (assessment.warning) warn(assessment.warning);
      return serverInfo;
    } catch (error) {
      const fatalError = toFatalError(error, name);
      if (fatalError) throw fatalError;
      // With `replicaSet` in the URL, a standalone server just looks unreachable. So that case is ruled out first, to
      // avoid waiting forever.
      await assertNotStandalone(url, name);
      if (!waits)
        throw new StartError(
          `MongoDB does not answer (${formatShortReason(error)})`,
          `see its log, and check ${name}`,
        );
      warnOnce(
        `MongoDB at ${name} does not answer yet (${formatShortReason(error)}); waiting for it${buildTlsHint(formatShortReason(error), url, MONGO_TLS)}`,
      );
      await delay(RETRY_DELAY_MS);
    } finally {
      await client.close();
    }
  }
}

/**
 * Returns an error message if the MongoDB user may not open a cluster-wide change stream, and otherwise undefined. The
 * relay needs that stream to notice new outbox events.
 */
export async function findChangeStreamProblem(
  client: MongoClient,
): Promise<string | undefined> {
  const changes = client.watch([], { maxAwaitTimeMS: 1 });
  const isDenied = await changes.tryNext().then(() => false, isAuthFailure);
  await changes.close();
  return isDenied ? "MongoDB refuses the relay's change stream" : undefined;
}

/**
 * Returns the error to throw if retrying can't help, as with a rejected login or a TLS error. Returns undefined if the
 * connection should be retried.
 */
function toFatalError(error: unknown, name: string): StartError | undefined {
  if (error instanceof StartError) return error;
  if (isAuthFailure(error))
    return new StartError(
      `MongoDB refuses the login of ${name}`,
      `correct user, password and authSource in ${name}`,
    );
  const fault = explainTlsError(error, name, MONGO_TLS);
  return fault && new StartError(fault.reason, fault.remedy);
}

async function fetchServerInfo(client: MongoClient): Promise<MongoServerInfo> {
  const admin = client.db("admin");
  const hello = await admin.command({ hello: 1 });
  const { version } = await admin.command({ buildInfo: 1 });
  // This command is run only because it requires a login, so it reveals missing or wrong credentials.
  await admin.command({ listDatabases: 1, nameOnly: true, authorizedDatabases: true });
  return { version, setName: hello.setName, isMongos: hello.msg === "isdbgrid" };
}

async function assertNotStandalone(url: string, name: string): Promise<void> {
  if (url.startsWith("mongodb+srv")) return;
  const directUrl = url.replace(/([?&])replicaSet=[^&]*&?/, "$1");
  const client = new MongoClient(directUrl, {
    serverSelectionTimeoutMS: 1_000,
    connectTimeoutMS: 1_000,
    ...(!directUrl.includes(",") && { directConnection: true }),
  });
  try {
    const serverInfo = await fetchServerInfo(client);
    const assessment = assessMongo(serverInfo);
    if (!assessment.ok)
      throw new StartError(`${assessment.reason} (${name})`, assessment.remedy);
    if (serverInfo.isMongos && directUrl !== url)
      throw new StartError(
        `MongoDB is the router of a sharded cluster, but ${name} names a replica set`,
        `remove replicaSet from ${name}`,
      );
  } catch (error) {
    if (error instanceof StartError) throw error;
    // Any other error means that the server is unreachable, which the caller handles.
  } finally {
    await client.close();
  }
}

const formatShortReason = (error: unknown): string =>
  (messageOfError(error).split("\n")[0] ?? "").slice(0, 120);

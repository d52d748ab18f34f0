/** Checks whether a MongoDB server is suitable. */
import { setTimeout as delay } from "node:timers/promises";
import { MongoClient } from "mongodb";
import { hintOfTls, isRefusedLogin, MONGO_TLS, tlsFault } from "#backbone/support";
import { StartError, warn, warnOnce } from "../terminal/say.ts";

export interface MongoFacts {
  version: string;
  setName: string | undefined;
  isMongos: boolean;
}

export type Verdict =
  | { ok: true; warning?: string }
  | { ok: false; reason: string; remedy: string };

/**
 * Requires a replica set or a sharded cluster (for transactions and change streams) of MongoDB 6.0 or later; production requires 7.0.32 or
 * 8.0.21.
 */
export function mongoVerdict({ version, setName, isMongos }: MongoFacts): Verdict {
  const [major = 0, minor = 0, patch = 0] = version.split(/[.-]/).map(Number);
  if (major < 6)
    return {
      ok: false,
      reason: `MongoDB ${version} is too old`,
      remedy: "use MongoDB 7.0.32, 8.0.21 or later",
    };
  if (!setName && !isMongos) {
    return {
      ok: false,
      reason: "MongoDB is a standalone server, without transactions and change streams",
      remedy:
        "start it with --replSet rs0, run rs.initiate() once, and put ?replicaSet=rs0 into MONGO_URL",
    };
  }
  const current =
    major > 8 ||
    (major === 8 && (minor > 0 || patch >= 21)) ||
    (major === 7 && (minor > 0 || patch >= 32));
  return current
    ? { ok: true }
    : {
        ok: true,
        warning: `MongoDB ${version} is sufficient for development; production requires 7.0.32, 8.0.21 or later`,
      };
}

const RETRY_MS = 2_000;

/** Waits until the server answers. Fails if waiting can't help. */
export async function checkMongo(
  url: string,
  name = "MONGO_URL",
  { waits = true } = {},
): Promise<MongoFacts> {
  for (;;) {
    const client = new MongoClient(url, {
      serverSelectionTimeoutMS: 2_000,
      connectTimeoutMS: 2_000,
      directConnection: !/replicaSet=|,/.test(url) && !url.startsWith("mongodb+srv"),
    });
    try {
      const facts = await ask(client);
      const verdict = mongoVerdict(facts);
      if (!verdict.ok)
        throw new StartError(`${verdict.reason} (${name})`, verdict.remedy);
      if (verdict.warning) warn(verdict.warning);
      return facts;
    } catch (error) {
      const final = finalErrorOf(error, name);
      if (final) throw final;
      // A standalone server never becomes the primary of a replica set, so check this before waiting.
      await refuseStandalone(url, name);
      if (!waits)
        throw new StartError(
          `MongoDB does not answer (${shortReason(error)})`,
          `see its log, and check ${name}`,
        );
      warnOnce(
        `MongoDB at ${name} does not answer yet (${shortReason(error)}); waiting for it${hintOfTls(shortReason(error), url, MONGO_TLS)}`,
      );
      await delay(RETRY_MS);
    } finally {
      await client.close();
    }
  }
}

/** @returns undefined unless this user lacks the right to the relay's change stream */
export async function findStreamRefusal(
  client: MongoClient,
): Promise<string | undefined> {
  const changes = client.watch([], { maxAwaitTimeMS: 1 });
  const isDenied = await changes.tryNext().then(() => false, isRefusedLogin);
  await changes.close();
  return isDenied ? "MongoDB refuses the relay's change stream" : undefined;
}

/** The error to throw if waiting can't help. */
function finalErrorOf(error: unknown, name: string): StartError | undefined {
  if (error instanceof StartError) return error;
  if (isRefusedLogin(error))
    return new StartError(
      `MongoDB refuses the login of ${name}`,
      `correct user, password and authSource in ${name}`,
    );
  const fault = tlsFault(error, name, MONGO_TLS);
  return fault && new StartError(fault.reason, fault.remedy);
}

async function ask(client: MongoClient): Promise<MongoFacts> {
  const admin = client.db("admin");
  const hello = await admin.command({ hello: 1 });
  const { version } = await admin.command({ buildInfo: 1 });
  // Requires a login, which reveals a wrong password.
  await admin.command({ listDatabases: 1, nameOnly: true, authorizedDatabases: true });
  return { version, setName: hello.setName, isMongos: hello.msg === "isdbgrid" };
}

async function refuseStandalone(url: string, name: string): Promise<void> {
  if (url.startsWith("mongodb+srv")) return;
  const direct = url.replace(/([?&])replicaSet=[^&]*&?/, "$1");
  const client = new MongoClient(direct, {
    serverSelectionTimeoutMS: 1_000,
    connectTimeoutMS: 1_000,
    ...(!direct.includes(",") && { directConnection: true }),
  });
  try {
    const facts = await ask(client);
    const verdict = mongoVerdict(facts);
    if (!verdict.ok) throw new StartError(`${verdict.reason} (${name})`, verdict.remedy);
    if (facts.isMongos && direct !== url)
      throw new StartError(
        `MongoDB is the router of a sharded cluster, but ${name} names a replica set`,
        `remove replicaSet from ${name}`,
      );
  } catch (error) {
    if (error instanceof StartError) throw error;
    // The server is unreachable, not standalone.
  } finally {
    await client.close();
  }
}

const shortReason = (error: unknown): string =>
  (error instanceof Error ? (error.message.split("\n")[0] ?? "") : String(error)).slice(
    0,
    120,
  );

/** Records what a release stores and what its API returns (see README.md). Usage: `record.ts <format> <checkout>`. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Db } from "mongodb";
import { MINUTE_MS } from "#backbone/basics";
import { getGatewayUrl, type World } from "#harness/cluster";
import { listDatabases } from "#harness/databases";
import { buildSandboxSettings, getWebhookUrl, SANDBOX_SECRET } from "#harness/paying";
import { ADMIN, type Body, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import type { Env } from "#shared/settings/env";
import { parseOperations } from "../../proof/fuzz/operations.ts";
import {
  addFilesAndSecrets,
  addWebhook,
  causeEvents,
  charge,
  type House,
  report,
  seedHouse,
} from "./activity.ts";
import { filterStoredRoutes, type Reading, read, readEverything } from "./answers.ts";
import { addBookkeeping } from "./books.ts";
import { correctBooks } from "./corrections.ts";
import { dumpDatabases, movePublicationTimes } from "./databases.ts";
import { addDisputes } from "./disputes.ts";
import { readEffects, replayAll } from "./effects.ts";
import { declareEmergencies } from "./emergencies.ts";
import { addFollowUps } from "./follow-ups.ts";
import { addHouseholds } from "./households.ts";
import { addIdentities } from "./identities.ts";
import { addJobs } from "./jobs.ts";
import { addLeavings, useSessions } from "./leavings.ts";
import { leaveQuestionsOpen } from "./open-questions.ts";
import { bookSauna, divideBankEntry, pauseConsumers } from "./pauses.ts";
import { makePromises } from "./promises.ts";
import { awaitProofs } from "./proofs.ts";
import { putMessages, readTopology, takeMessages, withChannel } from "./queues.ts";
import {
  API_KEY,
  INVITED,
  LINKED,
  MANAGER,
  NEIGHBOUR,
  PASSWORD,
  RESIDENT,
  type Recording,
  recordedFormats,
  type Secrets,
  STAFF,
  UNVERIFIED,
  writeRecording,
} from "./recording.ts";
import { addRecords, storeFailedJob } from "./records.ts";
import { openRelease, type Release } from "./release.ts";
import { RECORDING_BEGINS, travelTo } from "./time.ts";

const QUIET_MS = 3_000;

async function record(release: Release, later: AsyncDisposableStack): Promise<Recording> {
  const { world, services } = release;
  const { AMQP_URL, DB_PREFIX } = world.env;
  let stoppedAt: Date | undefined;
  const clock = (): Date => new Date(stoppedAt ?? Date.now());
  const sandbox = await (
    await release.load("cli/sandbox/server.ts", "sandbox/server.ts")
  )?.startSandbox({
    secret: SANDBOX_SECRET,
    clock,
  });
  later.defer(() => sandbox?.close());
  if (format >= 14) world.outsiders.set("the webhooks", () => sandbox.webhooks.isTelling);
  const env: Partial<Env> = {
    ...(sandbox && buildSandboxSettings(sandbox)),
    WEBHOOKS_TO_PRIVATE_NETWORKS: true,
  };
  const start = async (names: readonly string[]) => {
    const broker = await release.start(names, { env, clock });
    const rest = new Rest(getGatewayUrl(broker));
    if (sandbox) sandbox.webhooks.url = getWebhookUrl(rest);
    return { broker, rest };
  };
  const withoutRelay = services.filter((name) => name !== "relay");

  console.log("The demo, links and dead letters");
  let node = await start(services);
  const house = await seedBuilding(release, node.rest, later);
  const secrets = services.includes("integrations")
    ? await addFilesAndSecrets(house)
    : undefined;
  const others = services.includes("marketplace") ? ["clara.clean@example.com"] : [];
  if (
    await release.load(
      "services/billing/books/payers/contract.ts",
      "services/billing/payers/contract.ts",
    )
  ) {
    const leaveSauna = format >= 7 ? await bookSauna(house) : undefined;
    // A recent release says when it is idle, which is faster than counting events, and also covers its running jobs.
    const waitUntilIdle = format >= 14 ? world.settled : () => quiet(world);
    const office = await addBookkeeping(house, sandbox.url, waitUntilIdle);
    if (format >= 4) await correctBooks(office);
    if (format >= 5) {
      await addRecords(office);
      await storeFailedJob(release, node.broker);
    }
    if (format >= 6) await addIdentities(house, office);
    if (format >= 8) await declareEmergencies(house);
    if (format >= 9) await leaveQuestionsOpen(house);
    if (format >= 10) await makePromises(house, office);
    if (format >= 11) await awaitProofs(house, office);
    if (format >= 12) await addJobs(house, office, world);
    if (format >= 13) {
      await addDisputes(house, office);
      await addHouseholds(house, office);
    }
    if (format >= 14) {
      await addLeavings(house, office);
      await addFollowUps(house, office, world);
    }
    if (format >= 7) {
      await divideBankEntry(office);
      await leaveSauna();
      await pauseConsumers(house);
    }
    others.push(LINKED);
  }
  const links = await collectMailedTokens(world, house);
  await createDeadLetters(world, house, () => node.broker.stop());

  console.log("Events in queues");
  const deadLetters = await takeMessages(AMQP_URL);
  node = await start(withoutRelay);
  await causeEvents({ ...house, rest: node.rest }, "Queued");
  await node.broker.stop();
  const relay = await release.start(["relay"], { env, clock });
  await waitFor(() => hasMessages(AMQP_URL), { message: "the relay" });
  await quiet(world);
  await relay.stop();
  const messages = [...deadLetters, ...(await takeMessages(AMQP_URL))];

  console.log("Events in outboxes");
  const published = await outboxIds(world);
  node = await start(withoutRelay);
  await causeEvents({ ...house, rest: node.rest }, "Unsent");
  const logins = await signIn(node.rest, others);
  const sessions = format >= 14 ? await useSessions(node.rest, logins) : logins;
  // Stops the clock a minute ahead. A second-factor code works only once in its 30 s, so a test that loads the
  // recording needs a later code.
  stoppedAt = new Date(Date.now() + MINUTE_MS);
  await quiet(world);
  await movePublicationTimes(world.client, DB_PREFIX);
  const collections = await dumpDatabases(world.client, DB_PREFIX);
  const waitingInOutboxes = [...(await outboxIds(world)).difference(published)];
  const rabbit = { ...(await readTopology(AMQP_URL)), messages };

  console.log("Answers");
  const readings = await readAll({ ...house, rest: node.rest }, sessions, secrets);
  await node.broker.stop();

  console.log("What the release makes of the waiting events");
  await putMessages(AMQP_URL, messages);
  node = await start(services);
  await quiet(world);
  await replayAll(node.rest.as(house.people.admin));
  await quiet(world);
  const effects = await readEffects(node.rest, sessions);
  const at = stoppedAt.toISOString();
  return {
    at,
    collections,
    rabbit,
    sessions,
    links,
    ...(secrets && { secrets }),
    readings,
    waitingInOutboxes,
    effects,
  };
}

async function seedBuilding(
  release: Release,
  rest: Rest,
  later: AsyncDisposableStack,
): Promise<House> {
  const { seedDemo } =
    (await release.load("cli/demo/demo.ts")) ??
    (await release.load("scripts/lib/demo.ts"));
  await seedDemo({ url: rest.url, admin: ADMIN, password: PASSWORD });
  const people = {
    admin: await rest.admin(),
    manager: await rest.login(MANAGER, PASSWORD),
    staff: await rest.login(STAFF, PASSWORD),
    resident: await rest.login(RESIDENT, PASSWORD),
    neighbour: await rest.login(NEIGHBOUR, PASSWORD),
  };
  const [home] = (await rest.as(people.resident).get("/residencies")).body.items;
  const house = { rest, people, buildingId: home.buildingId, unitId: home.unitId };
  await seedHouse(house);
  if (release.services.includes("billing")) await charge(house);
  if (release.services.includes("integrations")) {
    const receiver = later.use(createServer((_, answer) => answer.writeHead(204).end()));
    await once(receiver.listen(0, "127.0.0.1"), "listening");
    const { port } = receiver.address() as AddressInfo;
    await addWebhook(house, `http://127.0.0.1:${port}/hooks`);
  }
  return house;
}

async function collectMailedTokens(
  world: World,
  house: House,
): Promise<Recording["links"]> {
  const { rest, people } = house;
  const waitForMailedToken = (to: string, pattern: RegExp): Promise<string> =>
    waitFor(
      async () => {
        const { body } = await rest.as(people.admin).get(`/ops/deliveries?to=${to}`);
        const token = pattern.exec(body.items.map((mail: Body) => mail.text).join("\n"));
        return token?.[1] && decodeURIComponent(token[1]);
      },
      { message: `${pattern} in an e-mail to ${to}` },
    );
  const token = /(?:#token=|^(?=ey[\w-]+\.))(\S+)/m;
  const account = { email: UNVERIFIED, displayName: "Una" };
  await rest.ok(201, rest.post("/auth/register", account));
  await rest.ok(202, rest.post("/auth/forgot-password", { email: STAFF }));
  const verify = await waitForMailedToken(UNVERIFIED, token);
  // Waits for the reset e-mail. Until it arrives, the newest token in that mailbox is the one that verified the
  // address.
  await quiet(world);
  const invites =
    (await rest.as(people.admin).get(`/ops/deliveries?to=${INVITED}`)).body.items.length >
    0;
  return {
    verify,
    reset: await waitForMailedToken(STAFF, token),
    unsubscribe: await waitForMailedToken(RESIDENT, /unsubscribe\?token=(\S+)/),
    ...(invites && { invitation: await waitForMailedToken(INVITED, token) }),
  };
}

/**
 * Creates three dead letters by making the search database reject three tickets. One stays in the dead-letter queue,
 * and the others are archived.
 */
async function createDeadLetters(
  world: World,
  house: House,
  stopProduct: () => Promise<void>,
): Promise<void> {
  const search = world.client.db(`${world.env.DB_PREFIX}_search`);
  const admin = house.rest.as(house.people.admin);
  await withChannel(world.env.AMQP_URL, async (channel) => {
    let held = 0;
    await channel.prefetch(1);
    await channel.consume("search.dlq", () => held++);
    await refuseWrites(search, true);
    for (const title of ["First", "Second", "Third"])
      await report(house, `${title} refused`);
    await waitFor(
      async () => held && (await admin.get("/ops/dead-letters")).body.items.length >= 2,
      { message: "three dead letters", deadlineMs: 90_000, everyMs: 500 },
    );
    await refuseWrites(search, false);
    await quiet(world);
    await stopProduct();
  });
}

async function refuseWrites(db: Db, refuses: boolean): Promise<void> {
  for (const { name } of await db.listCollections({ name: /^documents/ }).toArray())
    await db.command({
      collMod: name,
      validator: refuses ? { never: { $exists: true } } : {},
    });
}

async function signIn(rest: Rest, others: string[]): Promise<Recording["sessions"]> {
  const people = [await rest.admin()];
  for (const email of [MANAGER, STAFF, RESIDENT, NEIGHBOUR, ...others])
    people.push(await rest.login(email, PASSWORD));
  return Object.fromEntries(
    people.map(({ email, token, refreshToken }) => [email, { token, refreshToken }]),
  );
}

async function readAll(
  { rest, buildingId }: House,
  sessions: Recording["sessions"],
  secrets: Secrets | undefined,
): Promise<Reading[]> {
  const routes = filterStoredRoutes(
    parseOperations((await rest.get("/openapi.json")).body),
  );
  const year = RECORDING_BEGINS.getUTCFullYear();
  const query = {
    buildingId,
    q: "radiator",
    from: `${year}-01-01`,
    to: `${year}-01-31`,
    until: `${year - 1}-12-31`,
    period: `${year}-02`,
    month: `${year - 1}-12`,
    year: String(year),
    timeZone: "Europe/Lisbon",
  };
  const readings: Reading[] = [];
  for (const [as, { token }] of Object.entries(sessions)) {
    const { body } = await rest.ok(200, rest.as({ token }).get("/buildings"));
    const userQuery = { ...query, buildingIds: body.items.map(({ id }) => id).join() };
    readings.push(...(await readEverything(rest.url, { as, token }, routes, userQuery)));
  }
  if (secrets) {
    const { apiKey: token, calendarPath: path } = secrets;
    readings.push(
      ...(await readEverything(rest.url, { as: API_KEY, token }, routes, query)),
    );
    const { body } = await read(rest.url, token, path);
    readings.push({ as: API_KEY, route: "/calendars/{token}.ics", path, body });
  }
  const unread = routes.filter(
    ({ path }) => !readings.some(({ route }) => route === path),
  );
  console.log(`${readings.length} answers. None of: ${unread.map(({ path }) => path)}`);
  return readings;
}

const hasMessages = (amqpUrl: string): Promise<boolean> =>
  withChannel(
    amqpUrl,
    async (channel) => (await channel.checkQueue("search.q")).messageCount > 0,
  );

async function outboxIds({ client, env }: World): Promise<Set<string>> {
  const ids: string[] = [];
  for (const db of await listDatabases(client, env.DB_PREFIX))
    ids.push(...(await db.collection("outbox").distinct("eventId")));
  return new Set(ids);
}

/**
 * Waits until no more events are written or handled. It counts them, because the releases have no common way to report
 * that they are idle.
 */
async function quiet({ client, env }: World): Promise<void> {
  const count = async (): Promise<number> => {
    let sum = 0;
    for (const db of await listDatabases(client, env.DB_PREFIX))
      for (const name of ["outbox", "inbox"])
        sum += await db.collection(name).countDocuments({ fence: { $exists: false } });
    return sum;
  };
  for (let before = -1, now = await count(); before !== now;) {
    await delay(QUIET_MS);
    [before, now] = [now, await count()];
  }
}

const [format, checkout] = [Number(process.argv[2]), process.argv[3]];
if (!Number.isInteger(format) || !checkout || recordedFormats().includes(format)) {
  console.error("Usage: record.ts <number of a format not yet recorded> <checkout>");
  process.exit(2);
}
travelTo(RECORDING_BEGINS);
await using later = new AsyncDisposableStack();
const release = await openRelease(resolve(checkout));
later.defer(() => release.world.dispose());
writeRecording(format, await record(release, later));

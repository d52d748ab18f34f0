/** Measures how much disk space a ticket takes, and how long the import of the largest allowed bank statement takes. */
import { buildStatementFiles, IBAN } from "#harness/big-files";
import type { World } from "#harness/cluster";
import { listDatabases } from "#harness/databases";
import { type Person, type Rest, startProduct } from "#harness/product";
import type { Bench, Figures } from "./lib/bench.ts";
import { openWorld } from "./lib/world.ts";
import { createTargetVariants } from "./product/targets.ts";

const TICKET_COUNT = 300;
const CONCURRENCY = 10;
const STATEMENT_MIB = 20;
/**
 * The categories in which disk space is reported. A collection belongs to the first category whose pattern matches its
 * name, such as `tickets.outbox`.
 */
const STORAGE_CATEGORIES = {
  "published events": /\.outbox/,
  "ids of handled events": /\.inbox$/,
  "stream and timers": /^stream\.|\.jobs$/,
  "event log": /^analytics\./,
  notifications: /^notifications\./,
  ticket: /./,
};

/**
 * Returns the kilobytes on disk for each category of collections. Indexes are included, and the free space within
 * MongoDB's files is not.
 */
async function measureStorage({ client, env }: World): Promise<Figures> {
  await client.db("admin").command({ fsync: 1 });
  const sizes: Record<string, number> = {};
  for (const db of await listDatabases(client, env.DB_PREFIX))
    for (const collection of await db.collections()) {
      const name = collection.namespace.slice(env.DB_PREFIX.length + 1);
      const [category = ""] =
        Object.entries(STORAGE_CATEGORIES).find(([, pattern]) => pattern.test(name)) ??
        [];
      const stats = await collection
        .aggregate([{ $collStats: { storageStats: {} } }])
        .next();
      const { wiredTiger, indexDetails } = stats?.storageStats ?? {};
      for (const { "block-manager": file } of [
        wiredTiger,
        ...Object.values(indexDetails),
      ]) {
        const bytes = file["file size in bytes"] - file["file bytes available for reuse"];
        sizes[category] = (sizes[category] ?? 0) + bytes / 1_000;
      }
    }
  return sizes;
}

async function runTicketLifecycle(
  rest: Rest,
  resident: Person,
  { unitId, manager }: { unitId: string; manager: Person },
): Promise<void> {
  const ticket = {
    unitId,
    category: "plumbing",
    title: "The kitchen tap drips",
    description:
      "Water has been dripping under the sink since Monday. Somebody is at home after four.",
  };
  const { id } = (await rest.ok(201, rest.as(resident).post("/tickets", ticket))).body;
  const send = (person: Person, step: string, body: object, status = 200) =>
    rest.ok(status, rest.as(person).post(`/tickets/${id}/${step}`, body));
  await send(manager, "assign", { assigneeId: manager.id });
  await send(manager, "transitions", { to: "in_progress" });
  await send(manager, "comments", { body: "I will come at five." }, 201);
  await send(manager, "transitions", { to: "resolved", resolution: "A new washer." });
  await send(resident, "transitions", { to: "closed" });
}

export const disk: Bench = {
  id: "disk",
  title: `Disk space of a closed ticket with a comment and no photo, as the mean of ${TICKET_COUNT}`,
  units: Object.fromEntries(
    ["all", ...Object.keys(STORAGE_CATEGORIES)].map((category) => [category, "KB"]),
  ),
  goals: [],
  maxRounds: 1,
  warmUp: false,
  async open() {
    const world = await openWorld();
    const { rest } = await startProduct(world);
    const admin = await rest.admin();
    const house = await rest.newBuilding(admin, "Disk");
    const resident = await rest.newPerson(admin, "Ann");
    await rest.moveIn(resident, house.manager, house.unitId);
    async function measure(): Promise<Figures> {
      const before = await measureStorage(world);
      for (let ticketCount = 0; ticketCount < TICKET_COUNT; ticketCount += CONCURRENCY) {
        await Promise.all(
          Array.from(Array(CONCURRENCY), () => runTicketLifecycle(rest, resident, house)),
        );
        await world.settled();
      }
      const growthPerTicket = Object.entries(await measureStorage(world)).map(
        ([category, size]) =>
          [category, (size - (before[category] ?? 0)) / TICKET_COUNT] as const,
      );
      const total = growthPerTicket.reduce((sum, [, size]) => sum + size, 0);
      return { all: total, ...Object.fromEntries(growthPerTicket) };
    }
    return { variants: [{ name: "a ticket", measure }], close: world.dispose };
  },
};

export const statement: Bench = {
  id: "statement",
  title: `The import of a bank statement of ${STATEMENT_MIB} MiB that is full of payments`,
  units: { import: "s", payments: "" },
  goals: [],
  maxRounds: 1,
  warmUp: false,
  open: (options) =>
    createTargetVariants(options, async ({ installation: { rest } }) => {
      const { buildingId, manager } = await rest.newBuilding(await rest.admin(), "Bank");
      const asManager = rest.as(manager);
      const building = `/buildings/${buildingId}`;
      await rest.ok(200, asManager.patch(`${building}/billing`, { iban: IBAN }));
      const file = await buildStatementFiles(STATEMENT_MIB * 2 ** 20)[
        "a statement full of payments"
      ]?.();
      const headers = { "content-type": "application/octet-stream" };
      const startedAt = performance.now();
      await rest.ok(
        201,
        asManager.post(`${building}/statements?name=s.xml`, file, headers),
      );
      const payments = String(file).split("<Ntry>").length - 1;
      return { import: (performance.now() - startedAt) / 1_000, payments };
    }),
};

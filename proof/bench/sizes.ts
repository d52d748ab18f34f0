/** What a ticket takes on the disk, and how long the largest bank statement takes to import. */
import { IBAN, statements } from "../world/big-files.ts";
import type { World } from "../world/cluster.ts";
import { databasesOf } from "../world/databases.ts";
import { type Person, type Rest, startProduct } from "../world/product.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { openWorld } from "./lib/world.ts";
import { onEachSide } from "./product/sides.ts";

const TICKETS = 300;
const AT_ONCE = 10;
const STATEMENT_MIB = 20;
/** The first pattern that matches `service.collection` names its part. */
const PARTS = {
  "published events": /\.outbox/,
  "ids of handled events": /\.inbox$/,
  "stream and timers": /^stream\.|\.jobs$/,
  "event log": /^analytics\./,
  notifications: /^notifications\./,
  ticket: /./,
};

/** Kilobytes of each part, with its indexes, and without the free space in its files. */
async function measureParts({ client, env }: World): Promise<Figures> {
  await client.db("admin").command({ fsync: 1 });
  const sizes: Record<string, number> = {};
  for (const db of await databasesOf(client, env.DB_PREFIX))
    for (const collection of await db.collections()) {
      const name = collection.namespace.slice(env.DB_PREFIX.length + 1);
      const [part = ""] = Object.entries(PARTS).find(([, one]) => one.test(name)) ?? [];
      const stats = await collection
        .aggregate([{ $collStats: { storageStats: {} } }])
        .next();
      const { wiredTiger, indexDetails } = stats?.storageStats ?? {};
      for (const { "block-manager": file } of [
        wiredTiger,
        ...Object.values(indexDetails),
      ]) {
        const bytes = file["file size in bytes"] - file["file bytes available for reuse"];
        sizes[part] = (sizes[part] ?? 0) + bytes / 1_000;
      }
    }
  return sizes;
}

async function playTicket(
  rest: Rest,
  resident: Person,
  { unitId, manager }: { unitId: string; manager: Person },
): Promise<void> {
  const fault = {
    unitId,
    category: "plumbing",
    title: "The kitchen tap drips",
    description:
      "Water has been dripping under the sink since Monday. Somebody is at home after four.",
  };
  const { id } = (await rest.ok(201, rest.as(resident).post("/tickets", fault))).body;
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
  title: `Disk space of a closed ticket with a comment and no photo, as the mean of ${TICKETS}`,
  units: Object.fromEntries(["all", ...Object.keys(PARTS)].map((part) => [part, "KB"])),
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
      const before = await measureParts(world);
      for (let done = 0; done < TICKETS; done += AT_ONCE) {
        await Promise.all(
          Array.from(Array(AT_ONCE), () => playTicket(rest, resident, house)),
        );
        await world.settled();
      }
      const grown = Object.entries(await measureParts(world)).map(
        ([part, size]) => [part, (size - (before[part] ?? 0)) / TICKETS] as const,
      );
      const all = grown.reduce((sum, [, size]) => sum + size, 0);
      return { all, ...Object.fromEntries(grown) };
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
    onEachSide(options, async ({ installation: { rest } }) => {
      const { buildingId, manager } = await rest.newBuilding(await rest.admin(), "Bank");
      const office = rest.as(manager);
      const building = `/buildings/${buildingId}`;
      await rest.ok(200, office.patch(`${building}/billing`, { iban: IBAN }));
      const file = await statements(STATEMENT_MIB * 2 ** 20)[
        "a statement full of payments"
      ]?.();
      const type = { "content-type": "application/octet-stream" };
      const since = performance.now();
      await rest.ok(201, office.post(`${building}/statements?name=s.xml`, file, type));
      const payments = String(file).split("<Ntry>").length - 1;
      return { import: (performance.now() - since) / 1_000, payments };
    }),
};

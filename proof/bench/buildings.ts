/** What the views across a firm's buildings cost as the firm grows. */
import { settled } from "#backbone/testing";
import { seedFees } from "../world/fee-house.ts";
import { type Body, type Person, type Rest, startProduct } from "../world/product.ts";
import { openUnlimited, ratio } from "./growth.ts";
import type { Bench } from "./lib/bench.ts";
import { limit, prepareBrowser, type View, visitAll } from "./views.ts";

const SIZES = [4, 40] as const;
const FLATS = 20;
/** In each building. One transfer waits there too. */
const DEBTORS = 2;

const today = new Date().toLocaleDateString("sv", { timeZone: "Europe/Berlin" });
const lastMonth = new Date(Date.parse(`${today.slice(0, 7)}-01`) - 1)
  .toISOString()
  .slice(0, 7);
const VIEWS = {
  search: "/app/search?q=Doerfler",
  debtors: "/app/money/payers?everywhere=1",
  transfers: "/app/money/transfers?everywhere=1",
  fees: `/app/money/fees?everywhere=1&month=${lastMonth}`,
};
const nameVariant = (view: string, buildings: number): string =>
  `${view}, ${buildings} buildings`;

/** Last month is charged, and most have paid. */
async function seedBuilding(
  rest: Rest,
  manager: Person,
  buildingId: string,
): Promise<void> {
  const asManager = rest.as(manager);
  await seedFees(rest, { buildingId, manager }, { flats: FLATS, months: 1 });
  await rest.settled();
  const { body } = await rest.ok(
    200,
    asManager.get(`/invoices?buildingId=${buildingId}&limit=100`),
  );
  const paid = body.items
    .slice(DEBTORS)
    .map(({ buyer, reference }: Body) => `${today};${buyer.name};${reference};250,00`);
  const file = ["day;name;text;amount", ...paid, `${today};Somebody;Money;99,00`].join(
    "\n",
  );
  await rest.ok(
    201,
    asManager.call(
      "POST",
      `/buildings/${buildingId}/statements?name=bank.csv`,
      Buffer.from(file),
    ),
  );
}

export const buildings: Bench = {
  id: "buildings",
  title: `Processor time and API calls of the views across buildings of ${FLATS} flats, each with ${DEBTORS} debtors and a waiting transfer`,
  units: { time: "ms", calls: "", size: "KB" },
  goals: Object.keys(VIEWS).flatMap((view) => [
    ratio("time", nameVariant(view, SIZES[1]), nameVariant(view, SIZES[0]), 2),
    limit(nameVariant(view, SIZES[1]), "calls", 6),
  ]),
  limit:
    "No view asks for each building, but MongoDB goes through all names, unpaid invoices or invoices of the month. The preview of fees, which a button asks for, costs as much for each plan as the plan's own page, and the debtors of an earlier day are summed for each building. The time is that of all reads of a view, without the login's renewal and the stream.",
  async open() {
    const executablePath = await prepareBrowser();
    const world = await openUnlimited();
    const { broker, rest } = await startProduct(world);
    const admin = await rest.admin();
    const views: View[] = [];
    for (const size of SIZES) {
      const { manager, buildingId } = await rest.newBuilding(admin, `Of${size}`);
      const ids = [buildingId];
      while (ids.length < size) {
        const place = {
          name: `House ${ids.length}`,
          address: "1 Test Street",
          timeZone: "Europe/Berlin",
          managerId: manager.id,
        };
        ids.push((await rest.ok(201, rest.as(admin).post("/buildings", place))).body.id);
      }
      await rest.settled();
      await rest.renew(manager);
      for (const id of ids) await seedBuilding(rest, manager, id);
      const rows = [{ unit: "W 1", name: "Ingrid Dörfler" }];
      await rest.ok(
        200,
        rest.as(manager).post(`/buildings/${buildingId}/import`, { rows }),
      );
      await settled([broker], { deadlineMs: 600_000 });
      await rest.renew(admin);
      for (const [view, path] of Object.entries(VIEWS))
        views.push([nameVariant(view, size), manager, path]);
    }
    return {
      variants: await visitAll(executablePath, world, rest, views),
      close: world.dispose,
    };
  },
};

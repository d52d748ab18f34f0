/** Measures the cost of the portal's views that cover all buildings of a manager, with 4 and with 40 buildings. */
import { settled } from "#backbone/testing";
import { seedFees } from "#harness/fee-house";
import { type Body, type Person, type Rest, startProduct } from "#harness/product";
import { createRatioGoal, openWorldWithoutRateLimit } from "./growth.ts";
import type { Bench } from "./lib/bench.ts";
import {
  createLimitGoal,
  createViewVariants,
  prepareBrowser,
  type View,
} from "./views.ts";

const BUILDING_COUNTS = [4, 40] as const;
const FLATS_PER_BUILDING = 20;
/** The number of payers in each building who have not paid their invoice. */
const DEBTORS_PER_BUILDING = 2;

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
const formatVariantName = (view: string, buildings: number): string =>
  `${view}, ${buildings} buildings`;

/**
 * Creates a building's invoices for last month, and imports a bank statement that pays most of them. The statement also
 * has one transfer that matches no payer.
 */
async function seedBuilding(
  rest: Rest,
  manager: Person,
  buildingId: string,
): Promise<void> {
  const asManager = rest.as(manager);
  await seedFees(rest, { buildingId, manager }, { flats: FLATS_PER_BUILDING, months: 1 });
  await rest.settled();
  const { body } = await rest.ok(
    200,
    asManager.get(`/invoices?buildingId=${buildingId}&limit=100`),
  );
  const paymentLines = body.items
    .slice(DEBTORS_PER_BUILDING)
    .map(({ buyer, reference }: Body) => `${today};${buyer.name};${reference};250,00`);
  const file = [
    "day;name;text;amount",
    ...paymentLines,
    `${today};Somebody;Money;99,00`,
  ].join("\n");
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
  title: `Processor time and API calls of the views across buildings of ${FLATS_PER_BUILDING} flats, each with ${DEBTORS_PER_BUILDING} debtors and a waiting transfer`,
  units: { time: "ms", calls: "", size: "KB" },
  goals: Object.keys(VIEWS).flatMap((view) => [
    createRatioGoal(
      "time",
      formatVariantName(view, BUILDING_COUNTS[1]),
      formatVariantName(view, BUILDING_COUNTS[0]),
      2,
    ),
    createLimitGoal(formatVariantName(view, BUILDING_COUNTS[1]), "calls", 6),
  ]),
  limit:
    "No view asks for each building, but MongoDB goes through all names, unpaid invoices or invoices of the month. The preview of fees, which a button asks for, costs as much for each plan as the plan's own page, and the debtors of an earlier day are summed for each building. The time is that of all reads of a view, without the login's renewal and the stream.",
  async open() {
    const executablePath = await prepareBrowser();
    const world = await openWorldWithoutRateLimit();
    const { broker, rest } = await startProduct(world);
    const admin = await rest.admin();
    const views: View[] = [];
    for (const size of BUILDING_COUNTS) {
      const { manager, buildingId } = await rest.newBuilding(admin, `Of${size}`);
      const ids = [buildingId];
      while (ids.length < size) {
        const building = {
          name: `House ${ids.length}`,
          address: "1 Test Street",
          timeZone: "Europe/Berlin",
          managerId: manager.id,
        };
        ids.push(
          (await rest.ok(201, rest.as(admin).post("/buildings", building))).body.id,
        );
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
        views.push([formatVariantName(view, size), manager, path]);
    }
    return {
      variants: await createViewVariants(executablePath, world, rest, views),
      close: world.dispose,
    };
  },
};

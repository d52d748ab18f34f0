/** What the portal's first views cost as a building grows. */
import { settled } from "#backbone/testing";
import { seedFees } from "../world/fee-house.ts";
import { startProduct } from "../world/product.ts";
import { openUnlimited, ratio } from "./growth.ts";
import type { Bench } from "./lib/bench.ts";
import { limit, prepareBrowser, type View, visitAll } from "./views.ts";

const MONTHS = 3;
const SIZES = [40, 400] as const;
const VIEWS = { overview: "/app/overview", table: "/app/people" };
const RESIDENT = "a resident's first view";
const nameVariant = (view: string, flats: number): string => `${view}, ${flats} flats`;

export const portal: Bench = {
  id: "portal",
  title: `Processor time, API calls and size of the portal's views, with ${MONTHS} months of unpaid fees`,
  units: { time: "ms", calls: "", size: "KB" },
  goals: [
    ...Object.keys(VIEWS).flatMap((view) => [
      ratio("time", nameVariant(view, SIZES[1]), nameVariant(view, SIZES[0]), 2),
      limit(nameVariant(view, SIZES[1]), "calls", 6),
    ]),
    limit(RESIDENT, "calls", 6),
    limit(RESIDENT, "size", 120),
  ],
  limit:
    "The overview sums up the unpaid invoices and those of six months; the table opens with 50 flats, but orders all names and goes through all unpaid invoices. Sorting or filtering it loads every flat. The time is that of all reads of a view, without the login's renewal and the stream.",
  async open() {
    const executablePath = await prepareBrowser();
    const world = await openUnlimited();
    const { broker, rest } = await startProduct(world);
    const admin = await rest.admin();
    const resident = await rest.newPerson(admin, "Rita");
    const views: View[] = [[RESIDENT, resident, "/app/"]];
    for (const flats of SIZES) {
      const house = await rest.newBuilding(admin, `Of${flats}`);
      if (flats === SIZES[0]) await rest.moveIn(resident, house.manager, house.unitId);
      await seedFees(rest, house, { flats, months: MONTHS });
      await settled([broker], { deadlineMs: 600_000 });
      for (const [view, path] of Object.entries(VIEWS))
        views.push([nameVariant(view, flats), house.manager, path]);
    }
    const variants = await visitAll(executablePath, world, rest, views);
    return { variants, close: world.dispose };
  },
};

/** Measures the cost of the portal's main views for a building with 40 flats and for a building with 400 flats. */
import { settled } from "#backbone/testing";
import { seedFees } from "#harness/fee-house";
import { startProduct } from "#harness/product";
import { createRatioGoal, openWorldWithoutRateLimit } from "./growth.ts";
import type { Bench } from "./lib/bench.ts";
import {
  createLimitGoal,
  createViewVariants,
  prepareBrowser,
  type View,
} from "./views.ts";

const MONTHS = 3;
const FLAT_COUNTS = [40, 400] as const;
const VIEWS = { overview: "/app/overview", table: "/app/people" };
const RESIDENT_VIEW = "a resident's first view";
const formatVariantName = (view: string, flats: number): string =>
  `${view}, ${flats} flats`;

export const portal: Bench = {
  id: "portal",
  title: `Processor time, API calls and size of the portal's views, with ${MONTHS} months of unpaid fees`,
  units: { time: "ms", calls: "", size: "KB" },
  goals: [
    ...Object.keys(VIEWS).flatMap((view) => [
      createRatioGoal(
        "time",
        formatVariantName(view, FLAT_COUNTS[1]),
        formatVariantName(view, FLAT_COUNTS[0]),
        2,
      ),
      createLimitGoal(formatVariantName(view, FLAT_COUNTS[1]), "calls", 6),
    ]),
    createLimitGoal(RESIDENT_VIEW, "calls", 6),
    createLimitGoal(RESIDENT_VIEW, "size", 120),
  ],
  limit:
    "The overview sums up the unpaid invoices and those of six months; the table opens with 50 flats, but orders all names and goes through all unpaid invoices. Sorting or filtering it loads every flat. The time is that of all reads of a view, without the login's renewal and the stream.",
  async open() {
    const executablePath = await prepareBrowser();
    const world = await openWorldWithoutRateLimit();
    const { broker, rest } = await startProduct(world);
    const admin = await rest.admin();
    const resident = await rest.newPerson(admin, "Rita");
    const views: View[] = [[RESIDENT_VIEW, resident, "/app/"]];
    for (const flats of FLAT_COUNTS) {
      const house = await rest.newBuilding(admin, `Of${flats}`);
      if (flats === FLAT_COUNTS[0])
        await rest.moveIn(resident, house.manager, house.unitId);
      await seedFees(rest, house, { flats, months: MONTHS });
      await settled([broker], { deadlineMs: 600_000 });
      for (const [view, path] of Object.entries(VIEWS))
        views.push([formatVariantName(view, flats), house.manager, path]);
    }
    const variants = await createViewVariants(executablePath, world, rest, views);
    return { variants, close: world.dispose };
  },
};

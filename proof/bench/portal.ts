/** What the portal's first views cost. Chromium opens each one, and its requests are then repeated and timed. */
import { type Browser, chromium, type Request } from "playwright-core";
import { settled } from "#backbone/testing";
import { buildPortal } from "../../scripts/build/portal.ts";
import { chromiumPath } from "../../scripts/testing/chromium.ts";
import { seedFees } from "../world/fee-house.ts";
import { type Person, type Rest, startProduct } from "../world/product.ts";
import { msOfOne, openUnlimited, ratio } from "./growth.ts";
import type { Bench, Goal, Variant } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";

const API = "/api/v1";
const MONTHS = 3;
const SIZES = [40, 400] as const;
const VIEWS = { overview: "/app/overview", table: "/app/people" };
const RESIDENT = "a resident's first view";
const nameVariant = (view: string, flats: number): string => `${view}, ${flats} flats`;

/** Opens a view with a login and an empty cache. @returns its calls of the API, and the size of all that it loads */
async function visit(
  browser: Browser,
  rest: Rest,
  person: Person,
  path: string,
): Promise<{ calls: string[]; bytes: number }> {
  const login = await browser.newPage({ serviceWorkers: "block" });
  await login.goto(`${rest.url}/app/menu`);
  await login.locator("[name=email]").fill(person.email);
  await login.locator("[name=password]").fill(person.password);
  await login.keyboard.press("Enter");
  await login.locator("#content h1").waitFor();
  const storageState = await login.context().storageState();
  await login.close();
  const page = await browser.newPage({ serviceWorkers: "block", storageState });
  const requests: Request[] = [];
  page.on("request", (request) => requests.push(request));
  const streaming = page.waitForRequest(`**${API}/stream`);
  await page.goto(rest.url + path);
  await page.locator("#content:has(h1):not(:has([aria-busy=true]))").waitFor();
  const stream = await streaming;
  const sizes = await Promise.all(
    requests.filter((one) => one !== stream).map((one) => one.sizes()),
  );
  await page.close();
  return {
    calls: requests.flatMap((one) => one.url().split(API).slice(1)),
    bytes: sizes.reduce(
      (sum, one) => sum + one.responseHeadersSize + one.responseBodySize,
      0,
    ),
  };
}

const limit = (variant: string, metric: string, atMost: number): Goal => ({
  name: `${metric}: ${variant}`,
  value: (round) => figure(round, variant, metric),
  atMost,
});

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
    const executablePath = chromiumPath();
    if (!executablePath) throw new Error("This benchmark needs Chromium.");
    await buildPortal();
    const world = await openUnlimited();
    const { broker, rest } = await startProduct(world);
    const admin = await rest.admin();
    const resident = await rest.newPerson(admin, "Rita");
    const views: [name: string, Person, path: string][] = [[RESIDENT, resident, "/app/"]];
    for (const flats of SIZES) {
      const house = await rest.newBuilding(admin, `Of${flats}`);
      if (flats === SIZES[0]) await rest.moveIn(resident, house.manager, house.unitId);
      await seedFees(rest, house, { flats, months: MONTHS });
      await settled([broker], { deadlineMs: 600_000 });
      for (const [view, path] of Object.entries(VIEWS))
        views.push([nameVariant(view, flats), house.manager, path]);
    }
    const variants: Variant[] = [];
    const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
    try {
      for (const [name, person, path] of views) {
        const { calls, bytes } = await visit(browser, rest, person, path);
        await rest.renew(person);
        const reads = calls
          .filter((call) => call !== "/stream" && call !== "/auth/refresh")
          .map((call) => () => rest.as(person).get(call));
        const measure = async () => ({
          time: reads.length * (await msOfOne(world, reads)),
          calls: calls.length,
          size: bytes / 1_000,
        });
        variants.push({ name, measure });
      }
    } finally {
      await browser.close();
    }
    return { variants, close: world.dispose };
  },
};

/**
 * Measures the cost of a view of the portal. Chromium opens the view once, and the API requests that it has made are
 * then repeated and timed.
 */
import { type Browser, chromium, type Request } from "playwright-core";
import type { World } from "#harness/cluster";
import type { Person, Rest } from "#harness/product";
import { buildPortal } from "../../../scripts/build/portal.ts";
import { chromiumPath } from "../../../scripts/testing/chromium.ts";
import { measureCpuMsPerRequest } from "./growth.ts";
import type { Goal, Variant } from "./lib/bench.ts";
import { getFigure } from "./lib/summary.ts";

const API = "/api/v1";

export type View = [name: string, Person, path: string];

/**
 * Builds the portal, and returns the path of Chromium.
 * @throws Error if Chromium is not installed
 */
export async function prepareBrowser(): Promise<string> {
  const executablePath = chromiumPath();
  if (!executablePath) throw new Error("This benchmark needs Chromium.");
  await buildPortal();
  return executablePath;
}

/**
 * Logs in, and then opens a view with an empty cache.
 * @returns the paths of the API calls that the view has made, and the total size of the responses that it has loaded
 */
async function visit(
  browser: Browser,
  rest: Rest,
  person: Person,
  path: string,
): Promise<{ calls: string[]; bytes: number }> {
  const loginPage = await browser.newPage({ serviceWorkers: "block" });
  await loginPage.goto(`${rest.url}/app/menu`);
  await loginPage.locator("[name=email]").fill(person.email);
  await loginPage.locator("[name=password]").fill(person.password);
  await loginPage.keyboard.press("Enter");
  await loginPage.locator("#content h1").waitFor();
  const storageState = await loginPage.context().storageState();
  await loginPage.close();
  const page = await browser.newPage({ serviceWorkers: "block", storageState });
  const requests: Request[] = [];
  page.on("request", (request) => requests.push(request));
  const streamRequested = page.waitForRequest(`**${API}/stream`);
  await page.goto(rest.url + path);
  await page.locator("#content:has(h1):not(:has([aria-busy=true]))").waitFor();
  const stream = await streamRequested;
  const sizes = await Promise.all(
    requests.filter((request) => request !== stream).map((request) => request.sizes()),
  );
  await page.close();
  return {
    calls: requests.flatMap((request) => request.url().split(API).slice(1)),
    bytes: sizes.reduce(
      (sum, size) => sum + size.responseHeadersSize + size.responseBodySize,
      0,
    ),
  };
}

export const createLimitGoal = (
  variant: string,
  metric: string,
  atMost: number,
): Goal => ({
  name: `${metric}: ${variant}`,
  value: (round) => getFigure(round, variant, metric),
  atMost,
});

export async function createViewVariants(
  executablePath: string,
  world: World,
  rest: Rest,
  views: readonly View[],
): Promise<Variant[]> {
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
        time: reads.length * (await measureCpuMsPerRequest(world, reads)),
        calls: calls.length,
        size: bytes / 1_000,
      });
      variants.push({ name, measure });
    }
  } finally {
    await browser.close();
  }
  return variants;
}

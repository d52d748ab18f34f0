/** What a view of the portal costs. Chromium opens it, and its requests are then repeated and timed. */
import { type Browser, chromium, type Request } from "playwright-core";
import { buildPortal } from "../../scripts/build/portal.ts";
import { chromiumPath } from "../../scripts/testing/chromium.ts";
import type { World } from "../world/cluster.ts";
import type { Person, Rest } from "../world/product.ts";
import { msOfOne } from "./growth.ts";
import type { Goal, Variant } from "./lib/bench.ts";
import { figure } from "./lib/summary.ts";

const API = "/api/v1";

export type View = [name: string, Person, path: string];

/** Builds the portal. @returns the path of Chromium @throws Error if there is none */
export async function prepareBrowser(): Promise<string> {
  const executablePath = chromiumPath();
  if (!executablePath) throw new Error("This benchmark needs Chromium.");
  await buildPortal();
  return executablePath;
}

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

export const limit = (variant: string, metric: string, atMost: number): Goal => ({
  name: `${metric}: ${variant}`,
  value: (round) => figure(round, variant, metric),
  atMost,
});

export async function visitAll(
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
        time: reads.length * (await msOfOne(world, reads)),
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

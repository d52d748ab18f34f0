/** `npm run pictures`: takes the manual's pictures, from the demo of a running `npm start`. It takes an address, and then names of pictures. */
import { join } from "node:path";
import { type Browser, chromium, type Page } from "playwright-core";
import sharp from "sharp";
import { ROOT } from "../../cli/installation/folders.ts";
import { run, StartError, say } from "../../cli/terminal/say.ts";
import { chromiumPath, ensureChromium } from "../testing/chromium.ts";

interface Picture {
  name: string;
  path: string;
  height: number;
  width?: number;
  as?: string;
  /** The name of a link or button to press first. */
  press?: RegExp;
}

const PICTURES: readonly Picture[] = [
  { name: "resident", as: "Resident", path: "/", width: 390, height: 760 },
  {
    name: "ticket-phone",
    as: "Resident",
    path: "/",
    press: /^Leaking tap/,
    width: 390,
    height: 760,
  },
  { name: "ticket", path: "/desk", press: /^Leaking tap/, height: 820 },
  { name: "overview", path: "/overview", height: 820 },
  { name: "setup", path: "/setup", height: 760 },
  { name: "people", path: "/people", height: 600 },
  { name: "desk", path: "/desk", height: 760 },
  { name: "fees", path: "/money/fees", press: /^House fee$/, height: 760 },
  {
    name: "all-fees",
    path: "/money/fees?everywhere=1",
    press: /^Preview what is left$/,
    height: 480,
  },
  { name: "transfers", path: "/money/transfers", height: 760 },
  { name: "payer", path: "/money/payers", press: /Dieter Falk/, height: 760 },
  { name: "closing", path: "/money/books", press: /^Close the month$/, height: 600 },
];

/** The pages use Inter where it is installed. Without it, a server's pictures would be in its fallback font. */
async function requireFont(browser: Browser): Promise<void> {
  const page = await browser.newPage();
  const isInstalled = await page.evaluate(`{
    const pen = new OffscreenCanvas(1, 1).getContext("2d");
    const measure = (font) => Object.assign(pen, { font }).measureText("illicit").width;
    measure("16px Inter, monospace") !== measure("16px monospace");
  }`);
  await page.close();
  if (!isInstalled)
    throw new StartError(
      "The font Inter is missing",
      "install it: `apt install fonts-inter`, or `brew install --cask font-inter`",
    );
}

async function waitUntilLoaded(page: Page): Promise<void> {
  await page.locator("#content h1").waitFor();
  // One answer often leads to the next request, so the view must also have stopped changing.
  for (let tries = 0; tries < 60; tries++) {
    const before = await page.content();
    await page.waitForTimeout(500);
    if (before === (await page.content()) && !before.includes('aria-busy="true"')) return;
  }
  throw new Error(`${page.url()} does not finish loading.`);
}

async function save(page: Page, name: string, quality = 70): Promise<void> {
  await page.mouse.move(0, 0);
  const file = join("docs/pictures", `${name}.png`);
  await sharp(await page.screenshot())
    .png({ palette: true, dither: 0, quality })
    .toFile(join(ROOT, file));
  await page.close();
  say(`written: ${file}`);
}

/** Goes the whole way of the demo's failing event, to its history, and takes the picture of the flow on the way. */
async function replayFailingEvent(page: Page, url: string): Promise<void> {
  await page.goto(`${url}/console?demo#/failing-event`);
  await page.getByRole("link", { name: "the dead letter" }).click({ timeout: 60_000 });
  const overview = await page.context().newPage();
  await overview.setViewportSize({ width: 1440, height: 990 });
  await overview.goto(`${url}/console`);
  await overview.getByRole("link", { name: /^[1-9]\d* dead letter/ }).waitFor();
  await save(overview, "console-flow", 100);
  const payload = page.getByLabel("Payload");
  await payload.fill((await payload.inputValue()).replace(".con", ".com"));
  await page.getByRole("button", { name: "Save the change" }).click();
  await page.getByRole("cell", { name: "edited" }).waitFor();
  await page.getByRole("button", { name: "Replay" }).click();
  await page.getByRole("link", { name: "its history" }).click();
  await page.getByRole("heading", { name: "What became of it" }).waitFor();
  await page.getByRole("link", { name: "1 notification" }).waitFor();
}

run(async () => {
  const [url = "http://127.0.0.1:3000", ...names] = process.argv.slice(2);
  const isWanted = (name: string): boolean => names.length === 0 || names.includes(name);
  await fetch(`${url}/health/ready`).catch(() => {
    throw new StartError(
      `Nothing answers at ${url}`,
      "run `npm start` first, or name its address",
    );
  });
  await ensureChromium();
  const executablePath = chromiumPath();
  if (!executablePath) throw new StartError("There is no Chromium", "install it");
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
  try {
    await requireFont(browser);
    // The flow shows the events of the last minute, so it is taken first, soon after the demo has been made.
    if (isWanted("failing-event")) {
      const tabs = await browser.newContext({
        viewport: { width: 1200, height: 1400 },
        deviceScaleFactor: 2,
      });
      const page = await tabs.newPage();
      await replayFailingEvent(page, url);
      // Its small marks would lose their colours.
      await save(page, "console-failing-event", 100);
    }
    for (const { name, path, height, width = 1440, as = "Manager", press } of PICTURES) {
      if (!isWanted(name)) continue;
      const page = await browser.newPage({
        viewport: { width, height },
        locale: "en-GB",
      });
      await page.goto(`${url}/app${path}`);
      await page.getByRole("button", { name: as, exact: true }).click();
      await waitUntilLoaded(page);
      if (press) {
        await page
          .getByRole("link", { name: press })
          .or(page.getByRole("button", { name: press }))
          .first()
          .click();
        await waitUntilLoaded(page);
      }
      await save(page, `portal-${name}`);
    }
  } finally {
    await browser.close();
  }
});

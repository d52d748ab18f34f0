/** `npm run pictures`: takes the README's pictures of the portal, from the demo building of a running `npm start`. */
import { join } from "node:path";
import { chromium } from "playwright-core";
import sharp from "sharp";
import { chromiumPath, ensureChromium } from "./lib/chromium.ts";
import { ROOT } from "./lib/folders.ts";
import { run, StartError, say } from "./lib/say.ts";

const PICTURES = [
  { name: "portal-resident", as: "Resident", path: "/app/", width: 390, height: 760 },
  { name: "portal-desk", as: "Manager", path: "/app/desk", width: 1280, height: 760 },
];

run(async () => {
  const url = process.argv[2] ?? "http://127.0.0.1:3000";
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
    for (const { name, as, path, ...viewport } of PICTURES) {
      const page = await browser.newPage({ viewport, locale: "en-GB" });
      await page.goto(url + path);
      await page.getByRole("button", { name: as, exact: true }).click();
      await page.locator("#content h1").waitFor();
      await page.waitForFunction("!document.querySelector('[aria-busy=true]')");
      await page.mouse.move(0, 0);
      const file = join("docs", `${name}.png`);
      await sharp(await page.screenshot())
        .png({ palette: true })
        .toFile(join(ROOT, file));
      say(`written: ${file}`);
    }
  } finally {
    await browser.close();
  }
});

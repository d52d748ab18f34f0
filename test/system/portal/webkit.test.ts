/** Tests the main tasks of the portal and the console in WebKit, the engine of Safari. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import sharp from "sharp";
import { DAY_MS } from "#backbone/basics";
import { createCourtFixture } from "#harness/court";
import { CARD, startProductWithPayments } from "#harness/paying";
import { ADMIN, createProductWorld } from "#harness/product";
import { waitFor } from "#harness/waits";
import { buildPortal } from "../../../scripts/build/portal.ts";
import { DESK } from "../../support/fixtures/portal.ts";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { describeInWebKit, openWebKit } from "../../support/fixtures/webkit.ts";

const { rest, house } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startProductWithPayments(world);
  defer(() => till.close());
  await buildPortal();
  return { rest: till.rest, house: await createCourtFixture(till) };
});
const office = rest.as(house.manager);
const defer = deferPerTest();
/** WebKit's window can't be narrower than 447 pixels. */
const PHONE = { width: 447, height: 760 };

async function logIn({ email, password }, path: string, size = PHONE) {
  const page = await openWebKit(defer, size);
  await page.goTo(rest.url + path);
  await page.type("[type=email]", email);
  await page.evaluate(`void (window.faults = [], onerror = (text) => faults.push(text),
    onunhandledrejection = ({ reason }) => faults.push(String(reason)))`);
  await page.type("[type=password]", password);
  await page.press("Log in");
  return page;
}

describeInWebKit("the portal and the console in WebKit", () => {
  it("a resident reports a problem with a photo, writes a long reply, and gets the answer live", async () => {
    const ann = await house.moveIn("Ann");
    const page = await logIn(ann, "/app/");
    const photo = join(page.home, "tap.jpg");
    const noise = { type: "gaussian", mean: 128, sigma: 30 } as const;
    const { size } = await sharp({
      create: { width: 2_800, height: 2_100, channels: 3, background: "#468", noise },
    })
      .jpeg({ quality: 95 })
      .toFile(photo);
    await page.press("Report a problem");
    await page.type("[name=title]", "The tap drips");
    await page.click("label[for^=category]");
    await page.type("[type=file][multiple]", photo);
    await page.press("Send ticket");
    await page.until(`document.querySelector("[role=log] img")?.naturalWidth`);
    const path = `/tickets/${(await rest.as(ann).get("/tickets")).body.items[0].id}`;
    expect((await office.get(`${path}/attachments`)).body.items[0].bytes).toBeLessThan(
      size,
    );

    const reply =
      "I am at home on Tuesday after four. If nobody opens, my neighbour has a key. Please ring twice.";
    await page.type("[name=body]", reply);
    const field = `document.querySelector("[name=body]")`;
    await page.until(
      `${field}.clientHeight > 60 && ${field}.scrollHeight <= ${field}.clientHeight`,
    );
    await page.press("Send");
    await page.until(`${field}.value === ""`);
    expect((await office.get(`${path}/comments`)).body.items).toMatchObject([
      { body: reply },
    ]);

    for (let number = 1; number <= 8; number++)
      await rest.ok(201, office.post(`${path}/comments`, { body: `News ${number}.` }));
    await page.sees("News 8.");
    const { newest, form, height } = await page.evaluate(`{
      newest: document.querySelector("article:last-of-type").getBoundingClientRect().bottom,
      form: document.querySelector(".composer").getBoundingClientRect().top,
      height: innerHeight,
    }`);
    expect(newest).toBeLessThan(form);
    expect(newest).toBeGreaterThan(form - 40);
    expect(form).toBeLessThan(height - 44);
    await page.evaluate(`void (document.querySelector(".timeline").scrollTop = -200)`);
    const position = `[...document.querySelectorAll("article")]
      .find((entry) => entry.innerText.includes("News 4.")).getBoundingClientRect().top`;
    const readingAt = await page.evaluate(position);
    await rest.ok(201, office.post(`${path}/comments`, { body: "News 9." }));
    await page.until(`document.querySelector(".timeline").innerText.includes("News 9.")`);
    expect(Math.abs((await page.evaluate(position)) - readingAt)).toBeLessThan(5);
    expect(await page.evaluate("document.body.innerText")).not.toContain("too old");
    expect(await page.evaluate("faults")).toEqual([]);

    await page.evaluate("localStorage.clear()");
    await page.goTo(`${rest.url}/app/menu`);
    await page.sees("Log out");
  });

  it("a resident books a room, pays for it, and downloads the invoice", async () => {
    const billing = {
      ownerName: "Lime",
      country: "DE",
      currency: "EUR",
      iban: "DE89370400440532013000",
    };
    await rest.ok(200, office.patch(`/buildings/${house.buildingId}/billing`, billing));
    const { id } = await house.newCourt({ name: "Party room" });
    const ben = await house.moveIn("Ben");
    const nextWeek = new Date(Date.now() + 7 * DAY_MS).toISOString().slice(0, 10);
    const page = await logIn(ben, `/app/rooms/${id}?day=${nextWeek}`);
    await page.press("10:00");
    await page.click(`//button[normalize-space()="Book"]`);
    await page.sees("Please pay by");
    expect(await page.evaluate("faults")).toEqual([]);
    await page.press("Continue to payment");
    await page.click("[name=number]");
    await page.evaluate(`void (document.querySelector("[name=number]").value = "")`);
    await page.type("[name=number]", CARD.good);
    await page.press("Pay");
    await page.sees("Thank you.");
    await page.press("To the booking");
    await page.sees("Confirmed");

    await rest.settled();
    const [invoice] = (await rest.as(ben).get("/invoices")).body.items;
    await page.goTo(`${rest.url}/app/invoices/${invoice.id}`);
    await page.press("Download PDF");
    const file = join(page.home, `${invoice.number}.pdf`);
    await waitFor(() => existsSync(file), { message: "the download" });
    expect(readFileSync(file, "latin1")).toMatch(/^%PDF/);
  });

  it("an operator logs in to the console, whose overview is filled by its stream", async () => {
    const page = await logIn(ADMIN, "/console", DESK);
    await page.sees("Stuck payments");
    await page.press("Events");
    await page.sees("notification.sent");
    expect(await page.evaluate("faults")).toEqual([]);
  });
});

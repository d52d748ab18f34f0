/** Tests a ticket and the desk on a small phone, and the reply form on a slow or failing connection. */
import { randomBytes } from "node:crypto";
import { expect, it } from "@jest/globals";
import type { Page } from "playwright-core";
import sharp from "sharp";
import { PNG } from "#harness/product";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, openBrowser } from "../../support/fixtures/portal.ts";
import {
  button,
  link,
  sees,
  submitDialog,
  toggleDetails,
} from "../../support/fixtures/portal-steps.ts";
import { newStaff, openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["tickets", "community", "stream", "ai"] }),
);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));
const ann = await rest.newPerson(admin, "Ann");
await rest.moveIn(ann, manager, unitId);
const carl = await newStaff(rest, admin, "Carl", buildingId);

const SMALL_PHONE = {
  viewport: { width: 390, height: 664 },
  isMobile: true,
  hasTouch: true,
};
const VISIT = "2100-03-02T09:00:00.000Z";
const open = (person, path: string) => logIn(person, `/app${path}`, SMALL_PHONE);
async function report(title = "The tap drips", reporter = ann): Promise<string> {
  const ticket = { unitId, category: "other", title, description: title };
  return `/tickets/${(await rest.ok(201, rest.as(reporter).post("/tickets", ticket))).body.id}`;
}
const read = async (path: string) => (await rest.as(manager).get(path)).body;
const readComments = async (path: string): Promise<string[]> =>
  (await read(`${path}/comments`)).items.map(({ body }) => body).reverse();
const awaitsReply = async (path: string): Promise<boolean> =>
  (await read("/tickets?awaitsReply=true&limit=100")).items.some(({ id }) =>
    path.endsWith(id),
  );
const resolve = (path: string) =>
  rest.ok(
    200,
    rest.as(carl).post(`${path}/transitions`, {
      to: "resolved",
      resolution: "Done.",
      skipStart: true,
    }),
  );
const field = (page: Page) => page.locator("[name=body]");
const addPhoto = (page: Page, name: string, buffer = PNG) =>
  page.getByLabel("Add photos").setInputFiles({ name, mimeType: "image/png", buffer });
const waitUntilIdle = (page: Page) =>
  page.locator(".composer [aria-disabled=false]").waitFor();
const waitUntilSent = (page: Page) =>
  page.waitForFunction(
    () =>
      !document.querySelector("[name=body]").value &&
      !document.querySelector(".composer img, .composer [aria-disabled=true]"),
  );

/** Presses Send, and holds back its POST request. Returns the function that lets the request through. */
async function sendSlowly(page: Page, pattern: string): Promise<() => Promise<void>> {
  const [started, released] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  await page.route(pattern, async (route) => {
    if (route.request().method() === "POST") {
      started.resolve();
      await released.promise;
    }
    await route.continue();
  });
  await button(page, "Send").click();
  await started.promise;
  return async () => released.resolve();
}

/** Presses a button while matching POST requests fail. If `arrives` is set, only their responses are lost. */
async function failToSend(page: Page, pattern: string, arrives: boolean, name = "Send") {
  await page.route(pattern, async (route) => {
    if (route.request().method() !== "POST") return route.continue();
    if (arrives) await route.fetch();
    await route.abort();
  });
  await button(page, name).click();
  await page.locator(".composer").getByText("No connection").waitFor();
  await page.unroute(pattern);
}

describeInChromium("the reply form", () => {
  it("a reply that arrives after the ticket was left and opened again is not offered a second time", async () => {
    const path = await report("The bell is silent");
    const page = await open(ann, path);
    await field(page).fill("Here is the bell.");
    await addPhoto(page, "bell.png");
    const release = await sendSlowly(page, "**/attachments");
    await page.locator("[data-back]").click();
    await link(page, "The bell is silent").click();
    await button(page, "Remove bell.png").waitFor();
    await field(page).press("End");
    await field(page).pressSequentially(" It is the top one.");
    await release();
    await page.locator(".timeline").getByText("Here is the bell.").waitFor();
    expect(await field(page).inputValue()).toBe("It is the top one.");
    await button(page, "Send").click();
    await waitUntilSent(page);
    expect(await readComments(path)).toEqual(["Here is the bell.", "It is the top one."]);
    expect((await read(`${path}/attachments`)).items).toHaveLength(1);
  });

  it.each([
    ["nothing", "", []],
    ["only the added sentence", " It is the top one.", ["It is the top one."]],
  ])(
    "pressing Send again after the ticket was left during a send sends %s",
    async (name, added, addedComments) => {
      const title = `The bell rings ${name}`;
      const path = await report(title);
      const page = await open(ann, path);
      await field(page).fill("Here is the bell.");
      await addPhoto(page, "bell.png");
      const release = await sendSlowly(page, "**/attachments");
      await page.locator("[data-back]").click();
      await link(page, title).click();
      await button(page, "Remove bell.png").waitFor();
      await field(page).press("End");
      await field(page).pressSequentially(added);
      await button(page, "Send").click();
      await page.locator(".composer [aria-disabled=true]").waitFor();
      await release();
      await waitUntilSent(page);
      expect(await readComments(path)).toEqual(["Here is the bell.", ...addedComments]);
      expect((await read(`${path}/attachments`)).items).toHaveLength(1);
    },
  );

  it("a photo and a sentence that are added during a send stay in the form, also after a reload", async () => {
    const path = await report();
    const page = await open(ann, path);
    await field(page).fill("Here is the tap.");
    await addPhoto(page, "tap.png");
    const release = await sendSlowly(page, "**/attachments");
    await addPhoto(page, "floor.png");
    await field(page).pressSequentially(" The key is next door.");
    await release();
    await waitUntilIdle(page);
    await page.reload();
    await button(page, "Remove floor.png").waitFor();
    expect(await field(page).inputValue()).toBe("The key is next door.");
    await button(page, "Send").dblclick();
    await waitUntilSent(page);
    expect(await readComments(path)).toEqual([
      "Here is the tap.",
      "The key is next door.",
    ]);
    expect((await read(`${path}/attachments`)).items).toHaveLength(2);
  });

  it("the rest of an internal note stays internal, and a note that was sent whole leaves an empty form", async () => {
    const page = await open(carl, await report());
    await field(page).fill("Order a seal.");
    await page.getByLabel("Internal note").check();
    const release = await sendSlowly(page, "**/comments");
    await field(page).pressSequentially(" She is difficult.");
    await release();
    await waitUntilIdle(page);
    expect(await page.getByLabel("Internal note").isChecked()).toBe(true);
    await button(page, "Send").click();
    await waitUntilSent(page);
    expect(await page.getByLabel("Internal note").isChecked()).toBe(false);
  });

  it("a reply that arrives after the user has left the ticket leaves no draft", async () => {
    const path = await report("The hinge squeaks");
    const page = await open(ann, path);
    await field(page).fill("Only at night.");
    const release = await sendSlowly(page, "**/comments");
    await link(page, "Back").click();
    await release();
    await page.waitForFunction(() => !JSON.stringify(sessionStorage).includes("night"));
    expect(await readComments(path)).toEqual(["Only at night."]);
  });

  it("a retry after a lost response sends neither a large photo nor a continued text twice", async () => {
    const path = await report();
    const page = await open(ann, path);
    const raw = { width: 900, height: 900, channels: 3 } as const;
    await addPhoto(
      page,
      "large.png",
      await sharp(randomBytes(900 * 900 * 3), { raw })
        .png()
        .toBuffer(),
    );
    await field(page).fill("It is worse.");
    await failToSend(page, "**/comments", true);
    await field(page).fill("It is worse. Please come.");
    await button(page, "Send").click();
    await sees(page, "Your change has not been sent.");
    expect(await field(page).inputValue()).toBe("Please come.");
    await button(page, "Send").click();
    await waitUntilSent(page);
    expect(await readComments(path)).toEqual(["It is worse.", "Please come."]);
    expect((await read(`${path}/attachments`)).items).toMatchObject([
      { name: "large.jpg" },
    ]);
  });

  it.each(["When will you come?", "It still drips."])(
    '"It is not fixed" with the text “%s” reopens the ticket after a comment has failed',
    async (text) => {
      const path = await report();
      const page = await open(ann, path);
      await field(page).fill("When will you come?");
      await failToSend(page, "**/comments", false);
      await resolve(path);
      await button(page, "It is not fixed").dblclick();
      await field(page).fill(text);
      await button(page, "Send").click();
      await waitUntilSent(page);
      expect(await read(path)).toMatchObject({ status: "open", reason: text });
    },
  );

  it("reopening and resolving can be retried after a lost response and a reload, without an extra comment", async () => {
    const path = await report();
    const [resident, caretaker] = [await open(ann, path), await open(carl, path)];
    for (const [page, name, status] of [
      [caretaker, "Send and resolve", "Resolved"],
      [resident, "Send", "Open"],
    ] as const) {
      if (page === resident) await button(page, "It is not fixed").click();
      await field(page).fill("I have looked at it.");
      await failToSend(page, "**/transitions", true, name);
      await page.locator(".status-line").getByText(status).waitFor();
      await page.reload();
      await button(page, "Send").click();
      await waitUntilSent(page);
    }
    expect(await readComments(path)).toEqual([]);
  });

  it.each(["", "Thank you, the smell of gas is gone."])(
    '"Yes, it is fixed" with the text “%s” closes the ticket, and leaves no reply to answer',
    async (text) => {
      const path = await report();
      await resolve(path);
      const page = await open(ann, path);
      await field(page).fill(text);
      await look(page, "is-it-fixed");
      await button(page, "Yes, it is fixed").click();
      await button(page, "5 of 5 stars").click();
      await sees(page, "Rated 5 of 5 stars");
      expect(await read(path)).toMatchObject({
        status: "closed",
        reason: text || null,
        danger: null,
      });
      expect(await awaitsReply(path)).toBe(false);
    },
  );

  it("a reply on a resolved ticket is sent only with an answer to the question, and keeps its text until then", async () => {
    const path = await report();
    await resolve(path);
    const page = await open(ann, path);
    await field(page).fill("It still flickers.");
    await button(page, "Send").click();
    await sees(page, "Please say first whether the problem is fixed.");
    await button(page, "It is not fixed").click();
    await button(page, "Send").click();
    await waitUntilSent(page);
    expect(await read(path)).toMatchObject({
      status: "open",
      reason: "It still flickers.",
    });
    expect(await readComments(path)).toEqual([]);
  });

  it("a resident can send an emergency without any text", async () => {
    const path = await report();
    const page = await open(ann, path);
    await page.getByLabel("This is an emergency").tap();
    await button(page, "Send").tap();
    await sees(page, "The staff have been alerted.");
    expect(await readComments(path)).toEqual(["This is an emergency"]);
    await resolve(path);
  });
});

describeInChromium("a small phone", () => {
  it("deferring on the desk offers to cancel the visit, and the resident is told", async () => {
    const path = await report("The radiator knocks");
    await rest.ok(200, rest.as(carl).patch(path, { visitAt: VISIT }));
    const page = await open(carl, "/desk?text=radiator");
    await button(page, "Select, export, print and more").click();
    await page.getByLabel("Select all").check();
    await look(page, "desk-menu");
    await button(page, "Change status").click();
    await page.locator("dialog [name=to]").selectOption("deferred");
    expect(await page.getByLabel("Cancel the visit").isChecked()).toBe(true);
    await submitDialog(page, { Until: "2100-04-01" });
    await rest.settled();
    expect(await read(path)).toMatchObject({ status: "deferred", visitAt: null });
    const { items } = (await rest.as(ann).get("/notifications")).body;
    expect(items.map(({ template }) => template)).toContain("visit_cancelled");
  });

  it("the browser's Back button leads from a ticket's details to its conversation", async () => {
    const page = await open(carl, await report());
    await field(page).fill("Half a thought");
    await toggleDetails(page);
    await button(page, "Start work").waitFor();
    await look(page, "ticket-details");
    await page.goBack();
    await field(page).waitFor();
    expect(await field(page).inputValue()).toBe("Half a thought");
  });

  it("a long conversation follows what arrives, also after the resident has scrolled and replied", async () => {
    const path = await report();
    const say = (body: string) =>
      rest.ok(201, rest.as(carl).post(`${path}/comments`, { body }));
    for (let number = 1; number <= 8; number++) await say(`News ${number}.`);
    const page = await open(ann, path);
    async function expectInView(text: string): Promise<void> {
      // Both boxes are read at once, because the form below the timeline may change its height in between.
      const [entry, { y, height }] = await page
        .getByRole("log")
        .getByText(text)
        .evaluate((element) =>
          [element, element.closest(".timeline")].map((box) =>
            box.getBoundingClientRect().toJSON(),
          ),
        );
      expect(entry.y).toBeGreaterThan(y);
      expect(entry.y + entry.height).toBeLessThan(y + height);
    }
    await page.getByRole("log").getByText("News 1.").scrollIntoViewIfNeeded();
    await field(page).fill("Thank you.");
    await button(page, "Send").click();
    await waitUntilSent(page);
    await expectInView("Thank you.");
    await say("I am on my way.");
    await expectInView("I am on my way.");
    await resolve(path);
    await button(page, "Yes, it is fixed").click();
    await expectInView("Closed");
  });

  it("a message that arrives doesn't move the text of a resident who has scrolled up", async () => {
    const path = await report();
    const say = (body: string) =>
      rest.ok(201, rest.as(carl).post(`${path}/comments`, { body }));
    for (let number = 1; number <= 8; number++) await say(`News ${number}.`);
    const page = await open(ann, path);
    const first = page.getByRole("log").getByText("News 1.");
    await first.scrollIntoViewIfNeeded();
    const { y } = await first.boundingBox();
    await say("I am on my way.");
    await page.getByRole("log").getByText("I am on my way.").waitFor();
    expect(Math.abs((await first.boundingBox()).y - y)).toBeLessThan(2);
  });

  it("an optional time can be cleared with a button, because an iPhone's picker can't", async () => {
    const quietHours = { from: "22:00", to: "07:00" };
    await rest.ok(
      200,
      rest.as(ann).call("PUT", "/notifications/preferences", { quietHours }),
    );
    const page = await open(ann, "/settings/notifications");
    for (const index of [0, 1])
      await page.getByRole("button", { name: "Clear" }).nth(index).click();
    await look(page, "clear-time");
    await button(page, "Save").click();
    await sees(page, "Saved");
    expect(
      (await rest.as(ann).get("/notifications/preferences")).body.quietHours,
    ).toBeNull();
  });

  it("in German, half of the screen shows a ticket's newest messages, and the desk shows four tickets", async () => {
    const displayName = "Maximilian Freiherr von Hohenzollern-Sigmaringen";
    for (const person of [ann, carl])
      await rest.ok(
        200,
        rest.as(person).patch("/users/me", { locale: "de", displayName }),
      );
    const titles = [
      "Es riecht stark nach Gas",
      ...Array(3).fill("Die Tür klemmt ".repeat(7)),
    ];
    const paths: string[] = [];
    for (const title of titles) {
      const path = await report(title);
      paths.push(path);
      await rest.ok(200, rest.as(carl).patch(path, { visitAt: VISIT }));
      for (let number = 1; number <= 8; number++)
        await rest.ok(
          201,
          rest
            .as(number % 2 ? carl : ann)
            .post(`${path}/comments`, { body: `Nachricht ${number}.` }),
        );
    }
    const caretaker = await open(carl, "/desk");
    const fourth = await caretaker.locator("tbody tr").nth(3).boundingBox();
    expect(fourth.y + fourth.height).toBeLessThanOrEqual(
      (await caretaker.locator(".tabs").boundingBox()).y,
    );

    await resolve(paths[2]);
    for (const page of [caretaker, await open(ann, "/")])
      for (const path of paths.slice(0, 3)) {
        await page.goto(`${rest.url}/app${path}`);
        const newest = await page.getByRole("article").last().boundingBox();
        const { y, height } = await page.locator(".timeline").boundingBox();
        // The advice for a danger is shown whole, and so takes some of the room.
        expect(height).toBeGreaterThanOrEqual(664 * (path === paths[0] ? 0.4 : 0.5));
        expect(newest.y).toBeGreaterThan(y);
        expect(newest.y + newest.height).toBeLessThan(y + height);
        expect(await page.getByText("Gashahn").isVisible()).toBe(path === paths[0]);
        expect(await page.evaluate("document.documentElement.scrollHeight")).toBe(664);
      }
  });
});

/** Tests documents, search, account settings and push notifications in the portal. */
import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { strFromU8, unzipSync } from "fflate";
import { generate } from "otplib";
import { generateVAPIDKeys } from "web-push";
import { PNG } from "#harness/product";
import { waitFor } from "#harness/waits";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";

const vapid = generateVAPIDKeys();
const { rest, admin, manager, buildingId, unitId, open, logIn } = await setUpPortal({
  VAPID_PUBLIC_KEY: vapid.publicKey,
  VAPID_PRIVATE_KEY: vapid.privateKey,
  PUSH_HOSTS: ["127.0.0.1"],
});

async function newResident(name) {
  const person = await rest.newPerson(admin, name);
  await rest.moveIn(person, manager, unitId);
  return person;
}
const press = (page, name) =>
  page.getByRole("button", { name, exact: true }).last().click();

/** Chromium's headless shell grants the permission to notify, but reports it as denied. */
const reportPermission = () =>
  Object.defineProperty(Notification, "permission", { value: "granted" });

describeInChromium("documents, search and settings", () => {
  it("a manager adds a document; a resident finds it, gets an answer to a question about it, and downloads it", async () => {
    const office = await logIn(manager, "/app/documents", { viewport: DESK });
    await office.getByText("There are no documents yet.").waitFor();
    await press(office, "Add a document");
    await office
      .getByLabel("File")
      .setInputFiles({ name: "plan.png", mimeType: "image/png", buffer: PNG });
    await office.getByLabel("Title").fill("Waste calendar");
    await office
      .getByLabel("Description")
      .fill("The bins are collected on Tuesday mornings.");
    await look(office, "document-new");
    await press(office, "Add a document");
    await office.getByRole("link", { name: "Waste calendar" }).waitFor();
    await look(office, "documents");

    const page = await logIn(await newResident("Ann"), "/app/search");
    await page.getByLabel("A word or a question").fill("When are the bins collected?");
    await page.keyboard.press("Enter");
    await page.getByText("Source:").waitFor();
    await page.getByRole("listitem").locator("strong", { hasText: "bins" }).waitFor();
    await look(page, "search");
    await page.getByRole("link", { name: "Waste calendar" }).first().click();
    await page.getByRole("heading", { name: "Waste calendar" }).waitFor();
    await look(page, "document");
    const [saved] = await Promise.all([
      page.waitForEvent("download"),
      press(page, "Download"),
    ]);
    expect(saved.suggestedFilename()).toBe("plan.png");
    expect(await page.getByRole("button", { name: "Delete" }).count()).toBe(0);
  });

  it("neighbours see a resident's profile picture instead of her initials, her export has it with her photos, and a list loads all pictures in one request", async () => {
    const [eva, finn] = [await newResident("Eva"), await newResident("Finn")];
    const evasPage = await logIn(eva, "/app/settings");
    await evasPage
      .getByLabel("Choose a picture")
      .setInputFiles({ name: "me.png", mimeType: "image/png", buffer: PNG });
    await press(evasPage, "Save");
    await evasPage.locator(".avatar img[src^='/api/']").waitFor();
    await look(evasPage, "profile-picture");

    const { body: ticket } = await rest.ok(
      201,
      rest.as(eva).post("/tickets", {
        unitId,
        category: "other",
        title: "Tap",
        description: "Drips",
      }),
    );
    for (const _ of [1, 2])
      await rest.ok(
        201,
        rest.as(eva).call("POST", `/tickets/${ticket.id}/attachments?name=tap.png`, PNG),
      );
    const [saved] = await Promise.all([
      evasPage.waitForEvent("download"),
      press(evasPage, "Download my data"),
    ]);
    const archive = unzipSync(readFileSync(await saved.path()));
    const { avatar, services } = JSON.parse(strFromU8(archive["my-data.json"]));
    expect(
      services.tickets.attachments.map(({ url, bytes }) => [
        url,
        archive[url].length - bytes,
      ]),
    ).toEqual([
      ["files/1-tap.png", 0],
      ["files/2-tap.png", 0],
    ]);
    expect(strFromU8(archive[avatar].slice(8, 12))).toBe("WEBP");

    await evasPage.route(
      /\/api\/v1\/(?!users).*(files|attachments)/,
      (route) => route.fulfill({ status: 404 }),
      { times: 1 },
    );
    const [partlySaved] = await Promise.all([
      evasPage.waitForEvent("download"),
      press(evasPage, "Download my data"),
    ]);
    const part = unzipSync(readFileSync(await partlySaved.path()));
    expect(Object.keys(part)).toEqual(["my-data.json", "files/2-tap.png", avatar]);
    expect(JSON.parse(strFromU8(part["my-data.json"])).missingFiles).toEqual(["tap.png"]);
    await evasPage.getByText("these files could not be downloaded: tap.png.").waitFor();

    const page = await logIn(finn, "/app/menu");
    const avatarRequests = [];
    page.on(
      "request",
      (request) =>
        request.url().endsWith("/avatar-links") && avatarRequests.push(request),
    );
    await page.goto(`${rest.url}/app/conversations/new`);
    const row = page.getByRole("listitem").filter({ hasText: "Eva" });
    await row.locator("img").waitFor();
    // There is one request for the list of the management, and one for the list of neighbours.
    expect(avatarRequests.length).toBeLessThanOrEqual(2);

    await press(evasPage, "Remove the picture");
    await press(evasPage, "Save");
    await waitFor(
      async () => {
        const { body } = await rest.as(finn).post("/avatar-links", { userIds: [eva.id] });
        return body.items.length === 0;
      },
      { message: "the picture to go" },
    );
    await page.reload();
    await row.locator("[data-letters=E]").waitFor();
  });

  it("a resident sets notifications and language, exports the account and deletes it", async () => {
    const bob = await newResident("Bob");
    const page = await logIn(bob, "/app/settings/notifications");
    await page.getByLabel("Bookings: Mail").uncheck();
    await page.getByLabel("Quiet from").fill("22:00");
    await page.getByLabel("Quiet until").fill("07:00");
    await look(page, "settings-notifications");
    await press(page, "Save");
    await page.getByText("Saved.").waitFor();
    expect((await rest.as(bob).get("/notifications/preferences")).body).toMatchObject({
      types: { bookings: { email: false, in_app: true } },
      quietHours: { from: "22:00", to: "07:00" },
    });

    await page.getByRole("link", { name: "Profile" }).click();
    await page.getByLabel("Phone").fill("+49 171 392-0012");
    await page.getByLabel("Language").selectOption("de");
    await press(page, "Save");
    await page.getByRole("heading", { name: "Einstellungen" }).waitFor();
    await page.getByText("Gespeichert.").waitFor();
    await look(page, "settings-de");
    const [saved] = await Promise.all([
      page.waitForEvent("download"),
      press(page, "Meine Daten herunterladen"),
    ]);
    expect(JSON.parse(readFileSync(await saved.path(), "utf8")).account).toMatchObject({
      locale: "de",
      phone: "+491713920012",
    });

    await press(page, "Mein Konto löschen");
    await page.getByLabel("Zur Bestätigung").fill(bob.email);
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: "Anmelden" }).waitFor();
    expect((await rest.as(bob).get("/users/me")).status).toBe(401);
  });

  it("after a second factor is set up, the login asks for it and accepts a recovery code", async () => {
    const cleo = await newResident("Cleo");
    const page = await logIn(cleo, "/app/settings/security");
    await press(page, "Set it up");
    await page.getByLabel("Current password").fill(cleo.password);
    await page.keyboard.press("Enter");
    const secret = await page.locator("p.font-monospace").textContent();
    await look(page, "settings-second-factor");
    await page.getByLabel("Code from your app").fill(await generate({ secret }));
    await press(page, "Turn it on");
    const [recovery] = (await page.locator(".alert .font-monospace").textContent()).split(
      "\n",
    );
    await look(page, "settings-security");

    const other = await open("/app/settings");
    await other.getByLabel("E-mail").fill(cleo.email);
    await other.getByLabel("Password").fill(cleo.password);
    await other.keyboard.press("Enter");
    await other.getByLabel("Code").fill(recovery);
    await other.keyboard.press("Enter");
    await other.getByRole("heading", { name: "Settings" }).waitFor();

    const codes = page.locator(".alert .font-monospace");
    const [, second] = (await codes.textContent()).split("\n");
    await page.reload();
    await page.getByText("You have 9 recovery codes left.").waitFor();
    await press(page, "Create new recovery codes");
    await page.getByLabel("Current password").fill(cleo.password);
    await page.getByLabel("Code from your app").fill(second);
    await page.keyboard.press("Enter");
    await page.getByText("You have 10 recovery codes left.").waitFor();
    expect((await codes.textContent()).split("\n")).toHaveLength(10);
  });

  it("Security shows a pending change of address, and the notice after a new password leaves the login button free", async () => {
    const dan = await newResident("Dan");
    const page = await logIn(dan, "/app/settings/security", {
      viewport: { width: 390, height: 664 },
    });
    await press(page, "Change the address");
    await page.getByLabel("New e-mail address").fill("dan@example.org");
    await page.getByLabel("Current password").fill(dan.password);
    await page.keyboard.press("Enter");
    await page.getByText("changes to dan@example.org when you open the links").waitFor();
    await look(page, "settings-pending-address");
    await press(page, "Change the password");
    await page.getByLabel("Current password").fill(dan.password);
    await page.getByLabel("New password").fill("seven quiet owls in a barn");
    await page.keyboard.press("Enter");
    const field = await page
      .getByLabel("E-mail", { exact: true })
      .and(page.locator(".entrance *"))
      .boundingBox();
    const notice = await page.getByText("Log in with your new password.").boundingBox();
    expect(notice.y + notice.height).toBeLessThan(field.y);
  });

  it("Security lists a manager's other sessions, push devices, keys, own webhooks and calendar feeds, and removes each", async () => {
    const gil = await rest.newPerson(admin, "Gil");
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${gil.id}/roles`, { role: "manager", buildingId }),
    );
    await rest.renew(gil);
    const [as, buildingIds] = [rest.as(gil), [buildingId]];
    const url = "https://hooks.example.com/residents/a-long-path-without-any-space-in-it";
    await rest.ok(
      201,
      as.post("/api-keys", { name: "Accounting", buildingIds, scopes: ["tickets:read"] }),
    );
    await rest.ok(
      201,
      as.post("/webhook-endpoints", {
        url,
        buildingIds,
        eventTypes: ["ticket.assigned"],
      }),
    );
    await rest.ok(201, as.post("/calendar-feeds", {}));
    const colleagues = {
      url: "https://hooks.example.com/other",
      buildingIds,
      eventTypes: ["ticket.assigned"],
    };
    await rest.ok(201, rest.as(manager).post("/webhook-endpoints", colleagues));
    const keys = { p256dh: generateVAPIDKeys().publicKey, auth: "A".repeat(22) };
    await rest.ok(
      201,
      as.post("/push-subscriptions", { endpoint: `${rest.url}/push/gil`, keys }),
    );
    const page = await logIn(gil, "/app/settings/security");
    await page.getByText("Your bookings").waitFor();
    await page.getByText(url).waitFor();
    expect(await page.getByText(colleagues.url).count()).toBe(0);
    await look(page, "settings-ways-in");
    const phone = page.locator(".card", {
      hasText: "Devices that get push notifications",
    });
    await phone.getByRole("button", { name: "Delete" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click();
    await phone.waitFor({ state: "hidden" });
    for (const title of ["Accounting", url, "Your bookings", "Another device"]) {
      const row = page.getByRole("main").getByRole("listitem").filter({ hasText: title });
      const name = title === "Another device" ? "Log the device out" : "Delete";
      await row.getByRole("button", { name }).click();
      await page.getByRole("dialog").getByRole("button", { name }).click();
      await row.waitFor({ state: "hidden" });
    }
    expect((await as.get("/users/me")).status).toBe(401);

    const office = await logIn(admin, `/app/admin/users/${gil.id}`);
    await press(office, "Log out everywhere");
    await office
      .getByRole("dialog")
      .getByRole("button", { name: "Log out everywhere" })
      .click();
    await office.getByText("Gil is logged out.").waitFor();
    await page.reload();
    await page.getByRole("button", { name: "Log in" }).waitFor();
  });

  it("push is turned on again at the login after logging out everywhere, but not for the browser's next user", async () => {
    const [hana, ivo] = [await newResident("Hana"), await newResident("Ivo")];
    const keys = { p256dh: generateVAPIDKeys().publicKey, auth: "A".repeat(22) };
    const page = await logIn(hana, "/app/settings/notifications", {
      permissions: ["notifications"],
    });
    await page.addInitScript(reportPermission);
    await page.addInitScript(
      (json) => {
        let subscription = null;
        const unsubscribe = async () => {
          subscription = null;
        };
        const pushManager = {
          getSubscription: async () => subscription,
          async subscribe() {
            subscription = { ...json, options: {}, unsubscribe, toJSON: () => json };
            return subscription;
          },
        };
        navigator.serviceWorker.getRegistration = async () => ({ pushManager });
      },
      { endpoint: `${rest.url}/push/hana`, keys },
    );
    await page.reload();
    await press(page, "Get push notifications here");
    await page.getByRole("button", { name: "Stop push notifications here" }).waitFor();
    async function switchTo(person) {
      await page.getByRole("link", { name: "Security" }).click();
      await press(page, "Log out everywhere");
      await page
        .getByRole("dialog")
        .getByRole("button", { name: "Log out everywhere" })
        .click();
      await page.getByLabel("E-mail").fill(person.email);
      await rest.settled();
      await page.getByLabel("Password").fill(person.password);
      await page.keyboard.press("Enter");
      await page.locator("#content h1").waitFor();
      await rest.renew(person);
    }
    const countSubscriptions = async (person) =>
      (await rest.as(person).get("/push-subscriptions")).body.items.length;
    await switchTo(ivo);
    await page.goto(`${rest.url}/app/settings/notifications`);
    await page.getByRole("button", { name: "Get push notifications here" }).waitFor();
    expect(await countSubscriptions(ivo)).toBe(0);
    await switchTo(hana);
    await waitFor(() => countSubscriptions(hana), { message: "Hana's new subscription" });
  });

  it("the portal renews a push subscription that was created for a different server key", async () => {
    const dora = await newResident("Dora");
    const keys = { p256dh: generateVAPIDKeys().publicKey, auth: "A".repeat(22) };
    const [old, fresh] = ["old", "new"].map((name) => ({
      endpoint: `${rest.url}/push/${name}`,
      keys,
    }));
    await rest.ok(201, rest.as(dora).post("/push-subscriptions", old));
    const page = await logIn(dora, "/app/settings", { permissions: ["notifications"] });
    await page.addInitScript(reportPermission);
    // Fakes the push manager, because a real subscription would need the browser vendor's push service.
    await page.addInitScript(
      ([old, fresh]) => {
        let subscription = {
          ...old,
          options: { applicationServerKey: new ArrayBuffer(65) },
          unsubscribe: async () => {
            subscription = null;
          },
        };
        const pushManager = {
          getSubscription: async () => subscription,
          async subscribe({ applicationServerKey }) {
            if (subscription) throw new DOMException("Another key", "InvalidStateError");
            window.subscribedWith = applicationServerKey;
            return { toJSON: () => fresh };
          },
        };
        navigator.serviceWorker.getRegistration = async () => ({ pushManager });
      },
      [old, fresh],
    );
    await Promise.all([
      page.waitForResponse(
        (response) =>
          response.url().endsWith("/push-subscriptions") && response.status() === 201,
      ),
      page.reload(),
    ]);
    expect(await page.evaluate("subscribedWith")).toBe(vapid.publicKey);
    expect((await rest.as(dora).get("/push-subscriptions")).body.items).toMatchObject([
      { endpoint: fresh.endpoint },
    ]);
  });

  it("a subscription whose server key the browser doesn't report is replaced only once", async () => {
    const keys = { p256dh: generateVAPIDKeys().publicKey, auth: "A".repeat(22) };
    const [fay, json] = [
      await newResident("Fay"),
      { endpoint: `${rest.url}/push/fay`, keys },
    ];
    await rest.ok(201, rest.as(fay).post("/push-subscriptions", json));
    const page = await logIn(fay, "/app/settings", { permissions: ["notifications"] });
    await page.addInitScript(reportPermission);
    await page.addInitScript((json) => {
      const unsubscribe = async () =>
        sessionStorage.setItem("removals", `${sessionStorage.removals ?? ""}x`);
      const getSubscription = async () => ({
        ...json,
        options: {},
        unsubscribe,
        toJSON: () => json,
      });
      const pushManager = { getSubscription, subscribe: getSubscription };
      navigator.serviceWorker.getRegistration = async () => ({ pushManager });
    }, json);
    const isRegistration = (response) =>
      response.url().endsWith("/push-subscriptions") && response.status() === 201;
    for (const _ of [1, 2]) {
      await Promise.all([page.waitForResponse(isRegistration), page.reload()]);
      await page.waitForFunction("localStorage.getItem('residents.push')");
    }
    expect(await page.evaluate("sessionStorage.removals")).toBe("x");
  });

  it("the service worker shows a push message, and opens the portal offline after a first load", async () => {
    const page = await logIn(manager, "/app/settings", {
      serviceWorkers: "allow",
      permissions: ["notifications"],
    });
    await page.evaluate("navigator.serviceWorker.ready.then(() => {})");
    await page.reload();
    await page.getByLabel("Your name").waitFor();

    const [worker] = page.context().serviceWorkers();
    await worker.evaluate(`
      self.registration.showNotification = async (title, { body, data }) => { self.shown = { title, body, data }; };
      const event = new PushEvent("push", { data: JSON.stringify({ title: "Lift", body: "Works again", link: "/app/tickets/1" }) });
      event.waitUntil = () => {};
      self.dispatchEvent(event);`);
    expect(await worker.evaluate("self.shown")).toEqual({
      title: "Lift",
      body: "Works again",
      data: "/app/tickets/1",
    });

    await page.context().setOffline(true);
    await page.reload();
    await page.getByRole("alert").getByText("No connection.").waitFor();
  });
});

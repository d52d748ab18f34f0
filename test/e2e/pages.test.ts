/** The pages in a real browser (Debian's chromium, where it is installed): they load, alone from here, and work. */
import { mock } from "node:test";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import type { AxeResults } from "axe-core";
import type { ServiceBroker } from "moleculer";
import { type Browser, chromium, type Locator, type Page } from "playwright-core";
import { newId } from "../../mixins/kit/ids.ts";
import type { World } from "../../proof/world/cluster.ts";
import { unpublished } from "../../proof/world/outbox.ts";
import {
  ADMIN,
  createProductWorld,
  type Person,
  type Rest,
  startProduct,
} from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { chromiumPath } from "../../scripts/lib/chromium.ts";
import { newPayment } from "../../services/billing/payments/model.ts";
import { payments } from "../../services/billing/payments/repository.ts";

const CHROMIUM = chromiumPath();
const AXE = fileURLToPath(import.meta.resolve("axe-core"));

let world: World;
let broker: ServiceBroker;
let rest: Rest;
let admin: Person;

beforeAll(async () => {
  world = await createProductWorld();
  const metricsAt = { host: "127.0.0.1", port: 0 };
  ({ broker, rest } = await startProduct(world, { metricsAt }));
  admin = await rest.admin();
});
afterAll(() => world.dispose());

describe("what a browser is given", () => {
  it.each([
    "/",
    "/docs",
    "/docs/events",
    "/console",
    "/verify-email",
    "/reset-password",
    "/confirm-email",
    "/join",
  ])("%s names only files of this server, and nothing inline", async (path) => {
    const response = await fetch(`${rest.url}${path}`);
    const page = await response.text();
    expect(response.headers.get("content-security-policy")).toContain(
      "script-src 'self'; style-src 'self'",
    );
    const named = [...page.matchAll(/(?:src|href)="([^"]+)"/g)].map(
      ([, target]) => target as string,
    );
    const files = named.filter((target) => /\.(js|css)$/.test(target));
    expect(files.length).toBeGreaterThan(0);
    for (const file of files) {
      const { status, headers } = await fetch(`${rest.url}${file}`);
      expect([file, status]).toEqual([file, 200]);
      expect(headers.get("content-type")).toMatch(
        /^text\/(javascript|css); charset=utf-8$/,
      );
    }
    for (const target of named) expect(target).toMatch(/^(\/|#|data:,$)/);
    expect(page).not.toMatch(/<script(?![^>]*\bsrc=)|<style|\son\w+=/);
  });

  it("nothing else of the console's folder", async () => {
    for (const name of [
      "tsconfig.json",
      "lit-html.d.ts",
      "index.html",
      "..%2fpages.ts",
      "views/",
    ])
      expect([name, (await fetch(`${rest.url}/console/${name}`)).status]).toEqual([
        name,
        404,
      ]);
  });
});

(CHROMIUM ? describe : describe.skip)("in Chromium", () => {
  let browser: Browser;
  const faults: string[] = [];

  beforeAll(async () => {
    browser = await chromium.launch({
      executablePath: CHROMIUM as string,
      args: ["--no-sandbox"],
    });
  });
  afterAll(() => browser?.close());

  const open = async (path: string): Promise<Page> => {
    const page = await browser.newPage();
    page.on("pageerror", (error) => faults.push(`${path}: ${error.message}`));
    page.on("console", (message) => {
      // The API's refusals, and what is away at the moment, are shown to the person.
      if (message.type() === "error" && !/status of (4\d\d|503)/.test(message.text()))
        faults.push(`${path}: ${message.text()}`);
    });
    page.on("request", (request) => {
      if (!request.url().startsWith(rest.url) && !request.url().startsWith("data:"))
        faults.push(request.url());
    });
    await page.goto(`${rest.url}${path}`);
    return page;
  };
  const logIn = async (
    email: string,
    password: string,
    prepare: (page: Page) => Promise<unknown> = async () => {},
  ): Promise<Page> => {
    const page = await open("/console");
    await prepare(page);
    await page.getByLabel("E-mail").fill(email);
    await page.getByLabel("Password").fill(password);
    await page.getByRole("button", { name: "Log in" }).click();
    return page;
  };

  it("the references list routes and events", async () => {
    const docs = await open("/docs");
    // Swagger UI draws what is in sight only.
    await docs.setViewportSize({ width: 1280, height: 20_000 });
    await docs
      .getByText("/tickets/{id}/transitions")
      .first()
      .waitFor({ timeout: 90_000 });
    const events = await open("/docs/events");
    await events.setViewportSize({ width: 390, height: 844 });
    await events.getByText("ticket.status_changed").first().waitFor();
    expect(
      await events.evaluate<number>("document.documentElement.scrollWidth - innerWidth"),
    ).toBe(0);
    expect(faults).toEqual([]);
  });

  it("the pages behind mailed links verify an address and set a password, at a click and not before", async () => {
    const [email, password] = ["zoe@example.com", "a long password of Zoe"];
    const login = () => rest.post("/auth/login", { email, password });
    await rest.ok(
      201,
      rest.post("/auth/register", { email, password, displayName: "Zoe" }),
    );
    const verify = await open(
      `/verify-email#token=${await rest.mailedToken(admin, email)}`,
    );
    expect((await login()).status).toBe(403);
    await verify.getByRole("button", { name: "Verify" }).click();
    await verify
      .getByRole("status")
      .filter({ hasText: "Your address is verified." })
      .waitFor();
    expect((await login()).status).toBe(200);
    const broken = await open("/reset-password");
    await broken
      .getByRole("status")
      .filter({ hasText: "This link is incomplete." })
      .waitFor();
    const refused = await open(`/reset-password#token=${"nobody-knows-it".repeat(3)}`);
    await refused.getByLabel("New password").fill("another long password of Zoe");
    await refused.getByRole("button", { name: "Set it" }).click();
    await refused.getByRole("status").filter({ hasText: "reset token" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("the console lets no one in but administrators and observers", async () => {
    const page = await logIn(ADMIN.email, "not the password");
    await page.getByRole("alert").waitFor();
    const ann = await rest.newPerson(admin, "Ann");
    await page.getByLabel("E-mail").fill(ann.email);
    await page.getByLabel("Password").fill(ann.password);
    await page.getByRole("button", { name: "Log in" }).click();
    await page
      .getByText("This account is neither an administrator nor an observer.")
      .waitFor();
  });

  it("an observer sees what happens, and nothing that would change it", async () => {
    const eventId = "01980000-0000-7000-8000-0000000000b5";
    await poison(broker, world, eventId);
    const otto = await rest.newPerson(admin, "Otto");
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${otto.id}/roles`, { role: "observer" }),
    );
    const page = await logIn(otto.email, otto.password);
    await page.getByRole("link", { name: "CONTRACT_VIOLATED" }).first().click();
    await page.getByRole("link", { name: "user.deleted" }).first().click();
    await page.getByRole("heading", { name: "Payload" }).waitFor();
    for (const name of ["Replay", "Discard", "Save the change"])
      expect(await page.getByRole("button", { name }).count()).toBe(0);
    for (const name of ["Maintenance", "Send again", "Deliveries"])
      expect(await page.getByRole("link", { name, exact: true }).count()).toBe(0);
    await page.reload();
    await page.getByRole("heading", { name: "Payload" }).waitFor();
    await rest.ok(
      200,
      rest
        .as(admin)
        .post(`/ops/dead-letters/search:${eventId}/discard`, { reason: "Seen." }),
    );
    expect(faults).toEqual([]);
  });

  it("a log-in outlives a reload and counts in a second tab; logging out ends it in both", async () => {
    const context = await browser.newContext();
    const [page, second] = [await context.newPage(), await context.newPage()];
    await page.goto(`${rest.url}/console`);
    await page.getByLabel("E-mail").fill(ADMIN.email);
    await page.getByLabel("Password").fill(ADMIN.password);
    await page.getByRole("button", { name: "Log in" }).click();
    await page.getByRole("heading", { level: 1, name: "Overview" }).waitFor();
    await page.reload();
    await page.getByRole("heading", { level: 1, name: "Overview" }).waitFor();
    await second.goto(`${rest.url}/console#/audit`);
    await second.getByRole("heading", { level: 1, name: "Audit" }).waitFor();
    await page.getByRole("button", { name: "Log out" }).click();
    await second.getByRole("button", { name: "Log in" }).waitFor();
    await context.close();
  });

  it.each(["light", "dark"] as const)(
    "every view fits a phone and is accessible, %s",
    async (colorScheme) => {
      const page = await logIn(ADMIN.email, ADMIN.password, (opened) =>
        opened.emulateMedia({ colorScheme }),
      );
      await page.setViewportSize({ width: 390, height: 844 });
      await page.getByRole("heading", { level: 1, name: "Overview" }).waitFor();
      await page.addInitScript({ path: AXE });
      await page.reload();
      const [{ eventId, correlationId }] = (await rest.as(admin).get("/ops/events")).body
        .items;
      const wrong: string[] = [];
      for (const view of [
        "",
        "dead-letters",
        "bulk",
        "events",
        "billing",
        "sagas",
        "deliveries",
        "republish",
        "nodes",
        "jobs",
        "maintenance",
        "audit",
        `events/${eventId}`,
        `sagas/${correlationId}`,
        "find/nothing-of-that-name",
      ]) {
        await page.goto(`${rest.url}/console#/${view}`);
        await page.locator("main h1").waitFor();
        // The Overview's stream never lets the network rest.
        if (view === "")
          await page.locator('[aria-busy="true"]').first().waitFor({ state: "detached" });
        else await page.waitForLoadState("networkidle");
        await page.getByText("Loading …").first().waitFor({ state: "hidden" });
        wrong.push(...(await flawsOf(page, colorScheme)));
      }
      expect(wrong).toEqual([]);
      faults.length = 0;
    },
  );

  it.each(["light", "dark"] as const)(
    "details and references fit a phone and are accessible, %s",
    async (colorScheme) => {
      const eventId = newId();
      const id = `search:${eventId}`;
      await poison(broker, world, eventId);
      const bulk = await rest.ok(201, rest.as(admin).post("/ops/replays", { ids: [id] }));
      const page = await logIn(ADMIN.email, ADMIN.password, (opened) =>
        opened.emulateMedia({ colorScheme }),
      );
      await page.getByRole("heading", { level: 1, name: "Overview" }).waitFor();
      await page.setViewportSize({ width: 390, height: 844 });
      await page.addInitScript({ path: AXE });
      const wrong: string[] = [];
      for (const [path, drawn] of [
        ["/docs", page.locator(".opblock-tag")],
        ["/docs/events", page.getByText("ticket.status_changed")],
        [`/console#/dead-letters/${id}`, page.getByLabel("Payload")],
        [
          `/console#/bulk/${bulk.body.id}`,
          page.getByRole("heading", { name: "Replay done" }),
        ],
      ] as const) {
        await page.goto(`${rest.url}${path}`);
        await drawn.first().waitFor();
        wrong.push(...(await flawsOf(page, colorScheme)));
      }
      await page.close();
      await rest.ok(
        200,
        rest.as(admin).post(`/ops/dead-letters/${id}/discard`, { reason: "Seen." }),
      );
      expect(wrong).toEqual([]);
    },
    120_000,
  );

  it("an operator logs in, navigates and searches with the keyboard alone", async () => {
    const { eventId, eventType } = await waitFor(
      async () => (await rest.as(admin).get("/ops/events")).body.items[0],
      { message: "an event in the log" },
    );
    const page = await open("/console");
    const enter = async (target: Locator, text = "") => {
      await tabTo(target);
      await page.keyboard.type(`${text}\n`);
    };
    const shows = (name: string) =>
      page.getByRole("heading", { level: 1, name }).waitFor();
    await tabTo(page.getByLabel("E-mail"));
    await page.keyboard.type(ADMIN.email);
    await enter(page.getByLabel("Password"), ADMIN.password);
    await shows("Overview");
    await enter(page.getByRole("link", { name: "Audit", exact: true }));
    await shows("Audit");
    await enter(page.getByRole("searchbox", { name: "Find an id" }), eventId);
    await shows(eventType);
    await enter(page.getByRole("button", { name: "Log out" }));
    await page.getByRole("button", { name: "Log in" }).waitFor();
    await page.close();
    expect(faults).toEqual([]);
  });

  it("an operator counts what was published in an interval, and sends it again", async () => {
    const from = new Date(Date.now() - 3_600_000).toISOString();
    const page = await logIn(ADMIN.email, ADMIN.password);
    page.on("dialog", (dialog) => void dialog.accept());
    await page.getByRole("link", { name: "Send again" }).click();
    await page.getByLabel("Published from").fill("yesterday");
    await page.getByRole("button", { name: "Show" }).click();
    await page.getByRole("alert").filter({ hasText: "/from" }).waitFor();
    await page.getByRole("link", { name: "Send again" }).click();
    await page.getByLabel("Published from").fill(from);
    await page.getByLabel("By service").fill("iam");
    await page.getByRole("button", { name: "Show" }).click();
    const send = page.getByRole("button", { name: /^Send [1-9]\d* again$/ });
    await send.waitFor();
    await send.click();
    await page
      .getByRole("status")
      .filter({ hasText: /^[1-9]\d* events will be sent again\.$/ })
      .waitFor();
    const db = world.client.db(`${world.env.DB_PREFIX}_iam`);
    const outbox = db.collection("outbox");
    expect(await outbox.countDocuments({ "republish.by": admin.id })).toBeGreaterThan(0);
    await waitFor(async () => (await unpublished(db)).length === 0, {
      message: "all sent again",
    });
    expect(faults).toEqual([]);
  });

  it("an operator sees a payment that is stuck, and has its provider asked", async () => {
    const lastHour = new Date(Date.now() - 3_600_000);
    const subject = { type: "booking" as const, id: newId() };
    const charge = {
      subject,
      payerId: admin.id,
      buildingId: newId(),
      amount: 1_250,
      currency: "EUR",
    };
    const payment = newPayment(
      newId(),
      { ...charge, expiresAt: lastHour },
      null,
      lastHour,
    );
    await payments(world.client.db(`${world.env.DB_PREFIX}_billing`)).insertOne(payment);
    const page = await logIn(ADMIN.email, ADMIN.password);
    const asked: string[] = [];
    page.on("dialog", (dialog) => {
      asked.push(dialog.message());
      void dialog.accept("A test.");
    });
    await page.getByRole("link", { name: "Money" }).click();
    const stuck = page
      .locator("section")
      .filter({ has: page.getByRole("heading", { name: "Stuck payments" }) });
    await stuck.getByRole("cell", { name: "€12.50" }).waitFor();
    await stuck.getByText("Nobody looks at it any more").waitFor();
    await stuck.getByRole("button", { name: "Ask the provider" }).click();
    await stuck.getByText("No payment is stuck.").waitFor();
    expect(asked).toEqual(["Reason for asking the provider now:"]);
    expect(faults).toEqual([]);
  });

  it("the overview shows each part by itself: what hangs or fails hides nothing else, and its last good data stays", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    const part = (name: string) =>
      page.locator("section").filter({ has: page.getByRole("heading", { name }) });
    await part("Queues").getByText("have consumers").waitFor();
    const hung = mock.method(
      broker.backbone.connection,
      "createChannel",
      () => new Promise(() => {}),
    );
    const detail = "RabbitMQ did not respond within 3 seconds.";
    await part("Queues").getByRole("alert").filter({ hasText: detail }).waitFor();
    await part("Queues").getByText("have consumers").waitFor();
    expect(await part("Queues").textContent()).toMatch(/Data from \d+ s ago:/);
    expect(await part("Relay").textContent()).toMatch(/Holder.*Epoch.*Published/s);
    expect(await page.getByRole("alert").count()).toBe(1);
    hung.mock.restore();
    await part("Queues").getByRole("alert").waitFor({ state: "detached" });
    expect(faults).toEqual([]);
  });

  it("the overview has one stream while it is seen, and asks for a log-in when the session ends", async () => {
    const olga = await rest.newPerson(admin, "Olga");
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${olga.id}/roles`, { role: "observer" }),
    );
    const asked: string[] = [];
    const page = await logIn(olga.email, olga.password, async (opened) =>
      opened.on("request", (request) => asked.push(new URL(request.url()).pathname)),
    );
    const hide = (value: boolean) =>
      page.evaluate(`
        Object.defineProperty(document, "hidden", { value: ${value}, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));`);
    const closes = (step: () => Promise<unknown>) =>
      Promise.all([page.waitForEvent("requestfailed"), step()]);
    const opens = (step: () => Promise<unknown>) =>
      Promise.all([page.waitForResponse("**/ops/overview"), step()]);
    await page.getByText("have consumers").waitFor();
    expect(asked.filter((path) => /ops|health/.test(path))).toEqual([
      "/api/v1/ops/overview",
    ]);
    await closes(() => hide(true));
    expect(await page.getByRole("alert").count()).toBe(0);
    await opens(() => hide(false));
    await closes(() => page.getByRole("link", { name: "Audit" }).click());
    await opens(() => page.goBack());
    await rest.ok(204, rest.as(admin).delete(`/users/${olga.id}/roles/observer`));
    await page.getByRole("button", { name: "Log in" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("the overview shows the state even while its stream is refused", async () => {
    const json = { detail: "No token can be checked." };
    const page = await logIn(ADMIN.email, ADMIN.password, (opened) =>
      opened.route("**/ops/overview", (route) => route.fulfill({ status: 503, json })),
    );
    await page.getByText(json.detail).first().waitFor();
    await page.getByText("MongoDB").waitFor();
    await page.unrouteAll();
    await page.getByText("have consumers").waitFor();
    await page.close();
    expect(faults).toEqual([]);
  });

  it("the last hour is drawn and goes on by itself; a lost connection is told, and heals", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    const published = page.getByRole("img", { name: /^Events published: [\d.]+\/s/ });
    await published.waitFor();
    expect(await page.locator("time-chart canvas").count()).toBe(8);
    await page.context().setOffline(true);
    await page.getByRole("alert").filter({ hasText: "No connection since" }).waitFor();
    await published.waitFor();
    await page.context().setOffline(false);
    await page.getByText("Connected").waitFor();
    expect(faults.filter((fault) => !fault.includes("ERR_INTERNET"))).toEqual([]);
    faults.length = 0;
  });

  it("whatever has an id is found from every page", async () => {
    const { buildingId, unitId } = await rest.newBuilding(admin, "Elm");
    const page = await logIn(ADMIN.email, ADMIN.password);
    const find = async (id: string) => {
      await page.getByRole("searchbox", { name: "Find an id" }).fill(id);
      await page.keyboard.press("Enter");
    };
    const about = { unitId, category: "other", title: "A tap", description: "It drips." };
    const ticket = await rest.ok(201, rest.as(admin).post("/tickets", about));
    const events = `/ops/events?aggregateId=${ticket.body.id}`;
    const logged = await waitFor(
      async () => (await rest.as(admin).get(events)).body.items[0],
      { message: "the ticket in the event log" },
    );
    await find(ticket.body.id);
    await page.getByRole("heading", { name: "Events about" }).waitFor();
    await find(logged.eventId);
    await page.getByRole("heading", { level: 1, name: "ticket.created" }).waitFor();
    await page.getByText("Committed by tickets").waitFor();
    await page.getByText("Elm", { exact: false }).first().waitFor();
    await find(logged.correlationId);
    await page.getByRole("heading", { level: 1, name: "Request" }).waitFor();
    await page.getByRole("link", { name: "ticket.created" }).waitFor();
    await find(buildingId.replace(/^.{8}/, "00000000"));
    await page.getByRole("heading", { name: "Nothing found" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("an operator rebuilds the search index, once asked", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    const asked: string[] = [];
    page.on("dialog", (dialog) => {
      asked.push(dialog.message());
      void dialog.accept();
    });
    await page.getByRole("link", { name: "Maintenance" }).click();
    await page.getByRole("button", { name: "Rebuild the index" }).click();
    await page.getByText(/^[1-9]\d* events read/).waitFor();
    await page.getByRole("button", { name: "Rotate keys" }).click();
    await waitFor(() => asked.length === 2, { message: "both questions" });
    expect(asked).toEqual([
      "Rebuild the search index?",
      "Sign with a new key from now on?",
    ]);
    expect(faults).toEqual([]);
  });

  it("an operator sends many dead letters again, sees why some are refused, and discards the rest", async () => {
    for (const n of [1, 2, 3])
      await poison(broker, world, `01980000-0000-7000-8000-00000000000${n}`);
    const page = await logIn(ADMIN.email, ADMIN.password);
    const asked: string[] = [];
    page.on("dialog", (dialog) => {
      asked.push(dialog.message());
      void dialog.accept("of a test");
    });
    await page.getByRole("link", { name: "CONTRACT_VIOLATED" }).first().click();
    await page.getByRole("button", { name: "Preview a replay of all open ones" }).click();
    await page.getByRole("heading", { level: 1, name: "Replay, dry run done" }).waitFor();
    await page.getByText("0 would be sent again, 3 refused, 0 left, of 3").waitFor();
    await page.goBack();
    await page.getByRole("button", { name: "Replay all open ones" }).click();
    await page.getByRole("heading", { level: 1, name: "Replay done" }).waitFor();
    await page.getByRole("cell", { name: "DEAD_LETTER_NOT_REPLAYABLE" }).waitFor();
    expect(await page.locator("td id-ref a").count()).toBe(3);
    await page.goBack();
    await page.getByRole("button", { name: "Discard all open ones" }).click();
    await page.getByText("3 discarded, 0 refused, 0 left, of 3").waitFor();
    expect(asked).toEqual([
      "Replay 3 dead letters (search 3)?\n\nOne is replayed first, the others after it was handled. The operation pauses after 10 failures.",
      "Discard 3 dead letters (search 3)? Why?",
    ]);
    await page.getByRole("link", { name: "Bulk operations" }).click();
    await page.getByRole("link", { name: "Discard" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("an operator finds a dead letter, mends it, sends it again and reads the event's way", async () => {
    await poison(broker, world);
    const page = await logIn(ADMIN.email, ADMIN.password);
    await page.getByRole("heading", { name: "Dead letters by cause" }).waitFor();
    await page.getByRole("link", { name: "CONTRACT_VIOLATED" }).first().click();
    await page.getByRole("link", { name: "user.deleted" }).first().click();
    const payload = page.getByLabel("Payload");
    await payload.waitFor();
    const broken = JSON.parse(await payload.inputValue());
    await payload.fill("{ no JSON");
    await page.getByRole("button", { name: "Save the change" }).click();
    await page.getByText("This is not JSON").waitFor();
    await payload.fill(JSON.stringify({ ...broken, version: 1 }));
    await page.getByRole("button", { name: "Save the change" }).click();
    await page.getByText("edited").first().waitFor();
    await page.getByRole("button", { name: "Replay", exact: true }).click();
    await waitFor(
      async () => {
        await page.reload();
        if (await page.getByLabel("E-mail").isVisible()) {
          await page.getByLabel("E-mail").fill(ADMIN.email);
          await page.getByLabel("Password").fill(ADMIN.password);
          await page.getByRole("button", { name: "Log in" }).click();
        }
        await page.getByRole("heading", { level: 1, name: "user.deleted" }).waitFor();
        return page.getByRole("heading", { level: 1, name: "resolved" }).isVisible();
      },
      { message: "the letter to be resolved" },
    );
    await page.getByRole("link", { name: "…0000abcd" }).first().click();
    await page.getByText("edited by Administrator").waitFor();
    expect(faults).toEqual([]);
  });
});

/** Overflow, and what axe finds serious. Only colours differ in the dark. The markup of Swagger UI is not ours. */
async function flawsOf(page: Page, colorScheme: "light" | "dark"): Promise<string[]> {
  const tooWide = await page.evaluate<number>(
    "document.documentElement.scrollWidth - innerWidth",
  );
  const options = colorScheme === "light" ? {} : { runOnly: ["color-contrast"] };
  const { violations } = await page.evaluate<AxeResults>(
    `axe.run({ exclude: [".swagger-ui"] }, ${JSON.stringify(options)})`,
  );
  const flaws = violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`);
  if (tooWide > 0) flaws.push(`${tooWide} px too wide`);
  return flaws.map((flaw) => `${page.url()} ${flaw}`);
}

/** Presses Tab until the target has the focus, which must be visible. */
async function tabTo(target: Locator): Promise<void> {
  const page = target.page();
  await target.waitFor();
  await waitFor(
    async () => {
      await page.keyboard.press("Tab");
      return target.and(page.locator(":focus")).isVisible();
    },
    { message: `the focus on ${target}`, everyMs: 1 },
  );
  expect(
    await page.evaluate("getComputedStyle(document.activeElement).outlineStyle"),
  ).not.toBe("none");
}

/** An event that breaks its contract, in one consumer's own queue. */
async function poison(
  on: ServiceBroker,
  { env }: World,
  eventId = "01980000-0000-7000-8000-00000000abcd",
): Promise<void> {
  const channel = await on.backbone.connection.createConfirmChannel();
  const body = {
    eventId,
    version: "v1",
    eventType: "user.deleted",
    timestamp: new Date().toISOString(),
    payload: { userId: "01980000-0000-7000-8000-00000000dcba", version: "one" },
  };
  channel.sendToQueue("search.q", Buffer.from(JSON.stringify(body)), {
    persistent: true,
    contentType: "application/json",
    messageId: eventId,
    type: "user.deleted",
  });
  await channel.waitForConfirms();
  await channel.close();
  const letters = on.backbone.database("search").collection("dead_letters");
  await waitFor(() => letters.findOne({ eventId }), {
    message: `a dead letter in ${env.DB_PREFIX}_search`,
  });
}

/** Tests the operators' console in a real browser. */

import { expect, it, jest } from "@jest/globals";
import { generate } from "otplib";
import { newId } from "#backbone/basics";
import { FAILED_JOBS } from "#backbone/operations";
import { listUnpublishedIds } from "#harness/outbox";
import { ADMIN } from "#harness/product";
import { waitFor } from "#harness/waits";
import { newPayment } from "../../../services/billing/documents/card-payments/model.ts";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { describeInChromium, poison, setUpPages } from "../../support/fixtures/pages.ts";

const { world, broker, rest, admin, faults, logIn } = await setUpPages();

describeInChromium("the operators' console", () => {
  it("an operator finds a stuck payment and resolves it by querying the payment provider", async () => {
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
    await page.getByRole("link", { name: "1", exact: true }).waitFor();
    const titles = await page.getByRole("heading", { level: 2 }).allTextContents();
    expect(titles.slice(0, 3)).toEqual(["State", "Needs action", "Flow"]);
    const dialogMessages: string[] = [];
    page.on("dialog", (dialog) => {
      dialogMessages.push(dialog.message());
      void dialog.accept("A test.");
    });
    await page.getByRole("link", { name: "Business" }).click();
    await page.getByRole("link", { name: "Money" }).click();
    const stuck = page
      .locator("section")
      .filter({ has: page.getByRole("heading", { name: "Stuck payments" }) });
    await stuck.getByRole("cell", { name: "€12.50" }).waitFor();
    await stuck.getByText("Nobody looks at it any more").waitFor();
    const showBuilding = async (id: string): Promise<void> => {
      await page.getByLabel("Building's id").fill(id);
      await page.getByRole("button", { name: "Show" }).click();
    };
    await showBuilding(newId());
    await stuck.getByText("No payment is stuck.").waitFor();
    await showBuilding(charge.buildingId);
    await stuck.getByRole("button", { name: "Ask the provider" }).click();
    await stuck.getByText("No payment is stuck.").waitFor();
    expect(dialogMessages).toEqual(["Reason for asking the provider now:"]);
    expect(faults).toEqual([]);
  });

  it("when one section of the overview times out, it keeps its last data and the other sections still work", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    const part = (name: string) =>
      page.locator("section").filter({ has: page.getByRole("heading", { name }) });
    await part("Flow").getByRole("link", { name: "tickets.q" }).waitFor();
    expect(await page.getByRole("heading", { level: 2 }).nth(1).textContent()).toBe(
      "Flow",
    );
    const hung = jest
      .spyOn(broker.backbone.connection, "createChannel")
      .mockImplementation(() => new Promise(() => {}));
    const detail = "RabbitMQ did not respond within 3 seconds.";
    await part("Flow").getByRole("alert").filter({ hasText: detail }).waitFor();
    await part("Flow").getByRole("link", { name: "tickets.q" }).waitFor();
    expect(await part("Flow").textContent()).toMatch(/Data from \d+ s ago:/);
    expect(await part("Outboxes").textContent()).toMatch(/are published|Pending/);
    expect(await page.getByRole("alert").count()).toBe(1);
    hung.mockRestore();
    await part("Flow").getByRole("alert").waitFor({ state: "detached" });
    expect(faults).toEqual([]);
  });

  it("an administrator logs in with a second factor, and the login survives a reload without a token that scripts can read", async () => {
    const ida = await rest.newPerson(admin, "Ida");
    const path = "/users/me/second-factor";
    const { secret } = (await rest.as(ida).post(path, { currentPassword: ida.password }))
      .body;
    const { body } = await rest
      .as(ida)
      .post(`${path}/confirm`, { code: await generate({ secret }) });
    await rest.ok(200, rest.as(admin).post(`/users/${ida.id}/roles`, { role: "admin" }));
    const page = await logIn(ida.email, ida.password);
    await page.getByRole("alert").getByText("authenticator app").waitFor();
    await page.getByLabel("Code").fill(body.recoveryCodes[0]);
    await page.keyboard.press("Enter");
    await page.getByRole("link", { name: "tickets.q" }).waitFor();
    await page.reload();
    await page.getByRole("link", { name: "tickets.q" }).waitFor();
    expect(
      await page.evaluate("[document.cookie, ...Object.values(localStorage)]"),
    ).toEqual(["", "admin"]);
    await page.getByRole("button", { name: "Log out" }).click();
    await page.getByRole("button", { name: "Log in" }).waitFor();
    expect(await page.context().cookies()).toEqual([]);
    expect(faults).toEqual([]);
  });

  it("a failed logout is sent again at the next load", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    await page.getByRole("link", { name: "tickets.q" }).waitFor();
    await page.route("**/auth/logout", (route) =>
      route.fulfill({ status: 429, json: {} }),
    );
    await page.getByRole("button", { name: "Log out" }).click();
    await page.getByRole("button", { name: "Log in" }).waitFor();
    expect(await page.context().cookies()).toHaveLength(1);
    await page.unroute("**/auth/logout");
    await Promise.all([page.waitForResponse("**/auth/logout"), page.reload()]);
    expect(await page.context().cookies()).toEqual([]);
    faults.length = 0;
  });

  it("the overview keeps its event stream open only while the tab is visible, and shows the login when the session ends", async () => {
    const olga = await rest.newPerson(admin, "Olga");
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${olga.id}/roles`, { role: "observer" }),
    );
    const requestedPaths: string[] = [];
    const page = await logIn(olga.email, olga.password, async (newPage) =>
      newPage.on("request", (request) =>
        requestedPaths.push(new URL(request.url()).pathname),
      ),
    );
    const hide = (value: boolean) =>
      page.evaluate(`
        Object.defineProperty(document, "hidden", { value: ${value}, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));`);
    const expectStreamToClose = (step: () => Promise<unknown>) =>
      Promise.all([page.waitForEvent("requestfailed"), step()]);
    const expectStreamToOpen = (step: () => Promise<unknown>) =>
      Promise.all([page.waitForResponse("**/ops/overview?*"), step()]);
    await page.getByRole("link", { name: "tickets.q" }).waitFor();
    expect(requestedPaths.filter((path) => /ops|health/.test(path))).toEqual([
      "/api/v1/ops/overview",
    ]);
    await expectStreamToClose(() => hide(true));
    expect(await page.getByRole("alert").count()).toBe(0);
    await expectStreamToOpen(() => hide(false));
    await expectStreamToClose(() => page.getByRole("link", { name: "Audit" }).click());
    await expectStreamToOpen(() => page.goBack());
    await rest.ok(204, rest.as(admin).delete(`/users/${olga.id}/roles/observer`));
    await page.getByRole("button", { name: "Log in" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("the overview shows the system's state even while its stream returns 503", async () => {
    const json = { detail: "No token can be checked." };
    const page = await logIn(ADMIN.email, ADMIN.password, (newPage) =>
      newPage.route("**/ops/overview?*", (route) => route.fulfill({ status: 503, json })),
    );
    await page.getByText(json.detail).first().waitFor();
    await page.getByText("MongoDB").waitFor();
    await page.unrouteAll();
    await page.getByRole("link", { name: "tickets.q" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("the overview draws its charts, reports a lost connection, and reconnects", async () => {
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

  it("the flow diagram shows which queues receive an event type, and its table links to each queue", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    await page.getByLabel("Event type").selectOption("ticket.closed");
    await page.getByText("Goes to analytics, integrations.").waitFor();
    expect(await page.locator("li.chosen").allInnerTexts()).toEqual(
      [/^tickets/, /^analytics\.q/, /^integrations\.q/].map((start) =>
        expect.stringMatching(start),
      ),
    );
    await page.getByText("The queues as a table").click();
    await page
      .getByRole("row", { name: /^search\.q 1 / })
      .getByText("search.q")
      .click();
    await page.getByRole("heading", { name: "The queue of search" }).waitFor();
    await page.getByText(/It is bound for .*ticket\.created/).waitFor();
    expect(faults).toEqual([]);
  });

  it("an operator pauses and resumes a consumer and a job type", async () => {
    const { unitId } = await rest.newBuilding(admin, "Ash");
    const page = await logIn(ADMIN.email, ADMIN.password);
    const dialogMessages: string[] = [];
    page.on("dialog", (dialog) => {
      dialogMessages.push(dialog.message());
      void dialog.accept("<b>Broken</b>");
    });
    const press = (role: "link" | "button", name: string | RegExp) =>
      page.getByRole(role, { name }).first().click();
    await press("link", "search.q");
    await press("button", "Pause the consumer of search");
    await page
      .getByRole("cell", { name: /paused .* by Administrator.*<b>Broken/ })
      .waitFor();
    await page.setViewportSize({ width: 1_280, height: 800 });
    await page.goto(`${rest.url}/console#/queues`);
    await page.getByRole("link", { name: "tickets.q" }).waitFor();
    await page.getByRole("cell", { name: /by Administrator/ }).waitFor();
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(1_280);
    const about = { unitId, category: "other", title: "A tap", description: "It drips." };
    const { id } = (await rest.ok(201, rest.as(admin).post("/tickets", about))).body;
    await page.goto(`${rest.url}/console#/newest/ticket.created?aggregateId=${id}`);
    await page
      .locator("li.next")
      .filter({ hasText: /search\s+waiting.*paused.*Broken/s })
      .waitFor();
    await press("link", "Overview");
    await page.getByRole("link", { name: "search.q paused" }).waitFor();
    await page
      .getByRole("alert")
      .filter({ hasText: /by Administrator.*Broken/ })
      .waitFor();
    await press("link", "Jobs and timers");
    await page.getByLabel("Service", { exact: true }).fill("notifications");
    await page.getByLabel("Kind", { exact: true }).fill("deliver");
    await press("button", "Pause this kind");
    await press("button", "Resume the jobs deliver of notifications");
    await page
      .getByRole("button", { name: /^Resume/ })
      .first()
      .waitFor({ state: "detached" });
    await press("link", "Audit");
    await press("button", "Resume the consumer of search");
    await page.getByRole("button", { name: /^Resume/ }).waitFor({ state: "detached" });
    expect(dialogMessages[0]).toContain("While it is paused: New content is not found");
    expect(dialogMessages[1]).toContain("not even a password reset");
    const resumed = { pausedBy: admin.id, resumedBy: admin.id };
    expect((await rest.as(admin).get("/ops/pauses")).body).toMatchObject({
      items: [],
      history: [
        { ...resumed, kind: "deliver" },
        { ...resumed, service: "search", kind: null },
      ],
    });
    expect(faults).toEqual([]);
  });

  it("the search box finds an aggregate, an event and a request by a complete or short id", async () => {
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
    await find(ticket.body.id.slice(-8));
    await page.getByRole("heading", { name: "Events about" }).waitFor();
    await find(`…${logged.eventId.slice(-8)}`);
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

  it("rebuilding the search index and rotating keys each ask for confirmation", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    const dialogMessages: string[] = [];
    page.on("dialog", (dialog) => {
      dialogMessages.push(dialog.message());
      void dialog.accept();
    });
    await page.getByRole("link", { name: "System" }).click();
    await page.getByRole("link", { name: "Maintenance" }).click();
    await page.getByRole("button", { name: "Rebuild the index" }).click();
    await page.getByText(/^[1-9]\d* events read/).waitFor();
    await page.getByRole("button", { name: "Rotate keys" }).click();
    await waitFor(() => dialogMessages.length === 2, { message: "both questions" });
    expect(dialogMessages).toEqual([
      "Rebuild the search index?",
      "Sign with a new key from now on?",
    ]);
    expect(faults).toEqual([]);
  });

  it("an operator previews and republishes the events of a time range", async () => {
    const from = new Date(Date.now() - 3_600_000).toISOString();
    const page = await logIn(ADMIN.email, ADMIN.password);
    page.on("dialog", (dialog) => void dialog.accept());
    await page.getByRole("link", { name: "Outboxes" }).click();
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
    await waitFor(async () => (await listUnpublishedIds(db)).length === 0, {
      message: "all sent again",
    });
    expect(faults).toEqual([]);
  });

  it("an operator discards a permanently failed job", async () => {
    const failed = world.client
      .db(`${world.env.DB_PREFIX}_notifications`)
      .collection(FAILED_JOBS);
    const _id = newId();
    const job = { _id, service: "notifications", kind: "mail", key: "1", cause: {} };
    const error = { code: "REFUSED", message: "No." };
    await failed.insertOne({
      ...job,
      failures: 1,
      error,
      failedAt: new Date(),
      status: "open",
    });
    const page = await logIn(ADMIN.email, ADMIN.password);
    page.on("dialog", (dialog) => void dialog.accept("Too late."));
    await page.getByRole("link", { name: "Outboxes" }).click();
    await page.getByRole("heading", { name: "Events that can't be published" }).waitFor();
    await page.getByRole("link", { name: "Jobs and timers" }).click();
    await page.getByRole("button", { name: "Try again" }).waitFor();
    await page.getByRole("button", { name: "Discard" }).click();
    await page.getByRole("button", { name: "Discard" }).waitFor({ state: "detached" });
    expect(await failed.findOne({ _id })).toMatchObject({
      status: "discarded",
      reason: "Too late.",
    });
    expect(faults).toEqual([]);
  });

  it("an operator replays dead letters in bulk, sees why they are rejected, and discards them", async () => {
    for (const n of [1, 2, 3])
      await poison(broker, world, `01980000-0000-7000-8000-00000000000${n}`);
    const page = await logIn(ADMIN.email, ADMIN.password);
    const dialogMessages: string[] = [];
    page.on("dialog", (dialog) => {
      dialogMessages.push(dialog.message());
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
    expect(dialogMessages).toEqual([
      "Replay 3 dead letters (search 3)?\n\nOne is replayed first, the others after it was handled. The operation pauses after 10 failures.",
      "Discard 3 dead letters (search 3)? Why?",
    ]);
    await page.getByRole("link", { name: "Bulk operations" }).click();
    await page.getByRole("link", { name: "Discard" }).waitFor();
    expect(faults).toEqual([]);
  });

  it("an operator edits a dead letter's payload, replays it, and sees the edit in the event's history", async () => {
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

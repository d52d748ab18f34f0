/**
 * Tests the console and the API references: they load only from this server, admit the right users, and are accessible.
 */

import { describe, expect, it } from "@jest/globals";
import type { Locator } from "playwright-core";
import { newId } from "#backbone/basics";
import { ADMIN } from "#harness/product";
import { waitFor } from "#harness/waits";
import { buildPortal } from "../../../scripts/build/portal.ts";
import {
  AXE,
  describeInChromium,
  flawsOf,
  poison,
  setUpPages,
  tabTo,
} from "../../support/fixtures/pages.ts";

await buildPortal();
const { world, broker, rest, admin, newPage, faults, open, logIn } = await setUpPages();

describe("served pages", () => {
  it.each([
    "/",
    "/docs",
    "/docs/events",
    "/console",
    "/verify-email",
    "/reset-password",
    "/confirm-email",
    "/join",
  ])(
    "%s has a content security policy, loads only this server's files, and has no inline code",
    async (path) => {
      const response = await fetch(`${rest.url}${path}`);
      const page = await response.text();
      expect(response.headers.get("content-security-policy")?.split("; ")).toEqual(
        expect.arrayContaining(["script-src 'self'", "style-src 'self'"]),
      );
      const targets = [...page.matchAll(/(?:src|href)="([^"]+)"/g)].map(
        ([, target]) => target as string,
      );
      const files = targets.filter((target) => /\.(js|css)$/.test(target));
      expect(files.length).toBeGreaterThan(0);
      for (const file of files) {
        const { status, headers } = await fetch(`${rest.url}${file}`);
        expect([file, status]).toEqual([file, 200]);
        expect(headers.get("content-type")).toMatch(
          /^text\/(javascript|css); charset=utf-8$/,
        );
      }
      for (const target of targets) expect(target).toMatch(/^(\/|#|data:,$)/);
      expect(page).not.toMatch(/<script(?![^>]*\bsrc=)|<style|\son\w+=/);
    },
  );

  it("returns 404 for files in the console's folder that are not assets", async () => {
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

describeInChromium("the console and the API references", () => {
  it("the API references list and search routes and events", async () => {
    const docs = await open("/docs");
    await docs.locator(".opblock-tag").first().waitFor();
    expect(await docs.evaluate<number>("document.body.scrollHeight")).toBeLessThan(4_000);
    await docs.getByLabel("Search by path or purpose").fill("post ticket transitions");
    await docs.getByText("/tickets/{id}/transitions").first().waitFor();
    expect(await docs.locator(".opblock").count()).toBe(2);
    const events = await open("/docs/events");
    await events.setViewportSize({ width: 390, height: 844 });
    await events.getByLabel("Search by event").fill("ticket.status_changed");
    await events.getByText("ticket.status_changed").first().click();
    await events.getByText("Published by tickets").locator("visible=true").waitFor();
    expect(await events.locator(".event:visible").count()).toBe(1);
    expect(
      await events.evaluate<number>("document.documentElement.scrollWidth - innerWidth"),
    ).toBe(0);
    expect(faults).toEqual([]);
  });

  it("the console's event list can be filtered by date", async () => {
    const page = await logIn(ADMIN.email, ADMIN.password);
    await page.getByRole("link", { name: "Events", exact: true }).click();
    await page.getByRole("link", { name: "user." }).first().waitFor();
    await page.getByLabel("Before (UTC)").fill("2020-01-01");
    await page.getByRole("button", { name: "Show" }).click();
    await page.getByText("None matches.").waitFor();
    expect(await page.getByLabel("Before (UTC)").inputValue()).toBe("2020-01-01");
  });

  it("the console rejects a wrong password, and a user who is neither administrator nor observer", async () => {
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

  it("a read-only operator (observer) can view the console, but sees no controls that change anything", async () => {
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
    await page.reload();
    await page.getByRole("heading", { name: "Payload" }).waitFor();
    for (const [entry, heading, name] of [
      ["System", "Nodes", "Maintenance"],
      ["Outboxes", "Outboxes", "Send again"],
      ["Deliveries", "Failed deliveries", "Stored messages"],
    ]) {
      await page.getByRole("link", { name: entry }).click();
      await page.getByRole("heading", { level: 1, name: heading }).waitFor();
      expect(await page.getByRole("link", { name }).count()).toBe(0);
    }
    await rest.ok(
      200,
      rest
        .as(admin)
        .post(`/ops/dead-letters/search:${eventId}/discard`, { reason: "Seen." }),
    );
    expect(faults).toEqual([]);
  });

  it("a login survives a reload and applies to a second tab; logging out ends it in both", async () => {
    const page = await newPage();
    const second = await page.context().newPage();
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
  });

  it.each(["light", "dark"] as const)(
    "every console view fits a phone screen and is accessible in %s mode",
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
      const flaws: string[] = [];
      for (const view of [
        "",
        "dead-letters",
        "bulk",
        "queues",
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
        // The overview's open stream means that the network is never idle, so this waits for the busy indicator
        // instead.
        if (view === "")
          await page.locator('[aria-busy="true"]').first().waitFor({ state: "detached" });
        else await page.waitForLoadState("networkidle");
        await page.getByText("Loading …").first().waitFor({ state: "hidden" });
        flaws.push(...(await flawsOf(page, colorScheme)));
      }
      expect(flaws).toEqual([]);
      faults.length = 0;
    },
  );

  it.each(["light", "dark"] as const)(
    "detail pages and API references fit a phone screen and are accessible in %s mode",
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
      const flaws: string[] = [];
      for (const [path, readyElement] of [
        ["/docs", page.locator(".opblock-tag")],
        ["/docs/events", page.getByText("ticket.status_changed")],
        [`/console#/dead-letters/${id}`, page.getByLabel("Payload")],
        [
          `/console#/bulk/${bulk.body.id}`,
          page.getByRole("heading", { name: "Replay done" }),
        ],
      ] as const) {
        await page.goto(`${rest.url}${path}`);
        await readyElement.first().waitFor();
        flaws.push(...(await flawsOf(page, colorScheme)));
      }
      await page.close();
      await rest.ok(
        200,
        rest.as(admin).post(`/ops/dead-letters/${id}/discard`, { reason: "Seen." }),
      );
      expect(flaws).toEqual([]);
    },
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
    const waitForHeading = (name: string) =>
      page.getByRole("heading", { level: 1, name }).waitFor();
    await tabTo(page.getByLabel("E-mail"));
    await page.keyboard.type(ADMIN.email);
    await enter(page.getByLabel("Password"), ADMIN.password);
    await waitForHeading("Overview");
    await enter(page.getByRole("link", { name: "Audit", exact: true }));
    await waitForHeading("Audit");
    await enter(page.getByRole("searchbox", { name: "Find an id" }), eventId);
    await waitForHeading(eventType);
    await enter(page.getByRole("button", { name: "Log out" }));
    await page.getByRole("button", { name: "Log in" }).waitFor();
    expect(faults).toEqual([]);
  });
});

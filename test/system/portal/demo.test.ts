/** Tests the guided first steps of the demo in a browser. */
import { expect, it } from "@jest/globals";
import { ADMIN, createProductWorld, startProduct } from "#harness/product";
import { OPERATORS, PEOPLE } from "../../../cli/demo/accounts.ts";
import { seedDemo } from "../../../cli/demo/demo.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, openBrowser } from "../../support/fixtures/portal.ts";
import { button, link, sees } from "../../support/fixtures/portal-steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

// Allows 503 responses, because the demo tries to pay although no payment provider is configured.
allowServerErrors(503);

const password = "a password of the demo";
const { rest, open } = await setUp(async (defer) => {
  const world = await createProductWorld({
    NODE_ENV: "development",
    PUBLIC_URL: "",
    DEMO_LOGINS: [
      `manager:${PEOPLE.manager.email}:${password}`,
      `resident:${PEOPLE.resident.email}:${password}`,
      `admin:${OPERATORS.admin.email}:${password}`,
      `observer:${OPERATORS.observer.email}:${password}`,
    ],
  });
  defer(() => world.dispose());
  const { rest } = await startProduct(world);
  await seedDemo({ url: rest.url, admin: ADMIN, password, hasHistory: true });
  return { rest, ...(await openBrowser(defer, rest.url)) };
});

describeInChromium("the demo", () => {
  it('the demo logs in with one click, and "Follow a ticket" shows the event\'s timeline in the console', async () => {
    const rita = rest.as(await rest.login(PEOPLE.resident.email, password));
    const [{ unitId }] = (await rita.get("/residencies")).body.items;
    await rita.post("/tickets", {
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    });
    await rest.settled();
    const page = await open("/app/", { viewport: DESK });
    await sees(page, "Residents");
    await button(page, "Manager").waitFor();
    await look(page, "demo-login");
    await button(page, "Manager").click();
    await page.getByRole("heading", { name: "News from your building" }).waitFor();
    await look(page, "demo-start");
    const [console] = await Promise.all([
      page.context().waitForEvent("page"),
      link(page, /^Follow a ticket/).click(),
    ]);
    await sees(console, "search.q");
    const steps = await console.locator(".timeline li").allInnerTexts();
    expect(steps.slice(0, 3)).toEqual(
      ["outbox", "RabbitMQ", "handled it"].map((word) => expect.stringContaining(word)),
    );
    expect(
      (await (await fetch(`${rest.url}/api/v1/openapi.json`)).json()).info.title,
    ).toBe("Residents");
  });

  it("the console shows a failing event's retries, and replaying the corrected event sends one notification", async () => {
    const rita = rest.as(await rest.login(PEOPLE.resident.email, password));
    const countGreetings = async () =>
      (await rita.get("/notifications?limit=100")).body.items.filter(
        ({ template }) => template === "welcome",
      ).length;
    const before = await countGreetings();
    const portal = await open("/app/", { viewport: DESK });
    const [page] = await Promise.all([
      portal.context().waitForEvent("page"),
      link(portal, /^Send an event that fails/).click(),
    ]);
    for (const attempt of [1, 4, 6]) await sees(page, `failed, attempt ${attempt}`);
    await link(page, "the dead letter").click();
    const payload = page.getByLabel("Payload");
    await payload.fill((await payload.inputValue()).replace(".con", ".com"));
    expect(await button(page, "Replay").isDisabled()).toBe(true);
    await sees(page, "Save the change first");
    await button(page, "Save the change").click();
    await page.getByRole("cell", { name: "edited" }).waitFor();
    await button(page, "Replay").click();
    await link(page, "its history").click();
    await link(page, "1 notification").waitFor();
    await rest.settled();
    expect(await countGreetings()).toBe(before + 1);
    await link(page, "Portal").click();
    await button(page, "Manager").waitFor();
  });
});

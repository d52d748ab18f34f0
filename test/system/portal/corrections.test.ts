/**
 * Tests how a manager corrects a fee twice in the portal, and then writes it off. Each test depends on the one before.
 */
import { it } from "@jest/globals";
import type { Page } from "playwright-core";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, manager, buildingId, unitId, logIn } = await setUpPortal();
const office = rest.as(manager);
const building = `/buildings/${buildingId}`;
const open = (path: string) => logIn(manager, `/app${path}`, { viewport: DESK });

async function submit(page: Page, name: string, fields: Record<string, string> = {}) {
  await page.getByRole("button", { name, exact: true }).click();
  const dialog = page.getByRole("dialog");
  for (const [label, value] of Object.entries(fields))
    await dialog.getByLabel(label).fill(value);
  if (Object.keys(fields).length > 0) await look(page, `corrections-${name}`);
  await dialog.locator("[type=submit]").click();
  await dialog.waitFor({ state: "detached" });
}

describeInChromium("a manager's corrections", () => {
  it("a manager recreates, discards, issues and cancels a batch of fee invoices", async () => {
    await rest.ok(200, office.patch(`${building}/billing`, { currency: "EUR" }));
    await rest.ok(
      201,
      office.post(`/units/${unitId}/contacts`, {
        relation: "owner",
        name: "Anna Albrecht",
      }),
    );
    const fee = {
      name: "House fee",
      basis: "unit",
      amount: 250_000,
      interval: "month",
      from: "2026-01-01",
    };
    const { body: plan } = await rest.ok(
      201,
      office.post(`${building}/charge-plans`, fee),
    );
    const page = await open(`/money/plans/${plan.id}`);
    await page.getByRole("button", { name: "Draft the invoices" }).click();
    await page.getByText("Drafted: 1 invoice.").waitFor();
    await page.goBack();
    await submit(page, "Change the amount", { "Amount (EUR)": "250" });
    await page.getByText("€2,500.00 until").waitFor();
    await look(page, "corrections-plan");
    await page.getByRole("link", { name: "Draft them again" }).click();
    await page.getByText("Drafted: 1 invoice.").waitFor();
    await look(page, "corrections-outdated");
    await submit(page, "Discard all drafts");
    await submit(page, "Draft again");
    await submit(page, "Issue all");
    await submit(page, "Cancel all invoices", { Reason: "Too early" });
    await page.getByText("All of this was taken back.").waitFor();
    await submit(page, "Draft again");
    await submit(page, "Issue all");
    await page.getByText("Issued: 1 invoice.").waitFor();
  }, 120_000);

  it("a manager writes off an invoice, and undoes the write-off", async () => {
    const { body } = await office.get("/invoices?kind=invoice&status=issued");
    const page = await open(`/invoices/${body.items[0].id}`);
    await submit(page, "Write off", { Reason: "Insolvent" });
    await page.getByText("Written off").first().waitFor();
    await look(page, "corrections-written-off");
    await page.getByRole("link", { name: "Payer's account" }).click();
    await submit(page, "Undo", { Reason: "She pays after all" });
    await page.getByRole("button", { name: "Write off" }).waitFor();
  });
});

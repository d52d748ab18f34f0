import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, manager, buildingId, logIn } = await setUpPortal();

const office = rest.as(manager);
const billing = `/buildings/${buildingId}/billing`;
const OLD_IBAN = "DE89370400440532013000";
const change = (body) => rest.ok(200, office.call("PATCH", billing, body));
const stored = async () => (await office.get(billing)).body;
const press = (page, name) =>
  page.getByRole("button", { name, exact: true }).last().click();

async function openSettings() {
  await change({
    ownerName: "Lime Street Owners",
    country: "DE",
    currency: "EUR",
    iban: OLD_IBAN,
    paymentDays: 14,
    reminderDays: [7, 21],
    reminderFees: [0, 0],
  });
  return logIn(manager, "/app/money/settings");
}

describeInChromium("forms", () => {
  it("show how they read a number, and ask if it can mean two things", async () => {
    const page = await openSettings();
    await page.getByLabel("Reminder 1: fee").pressSequentially("55,50");
    await page.getByText("Read as €55.50").waitFor();
    await page.getByLabel("Reminder 2: fee").fill("1.250");
    await press(page, "Save");
    await look(page, "form-numbers");
    expect((await stored()).reminderFees).toEqual([0, 0]);
    await press(page, "€1.25");
    await press(page, "Save");
    await page.getByText("Saved.").waitFor();
    expect((await stored()).reminderFees).toEqual([5_550, 125]);
  });
});

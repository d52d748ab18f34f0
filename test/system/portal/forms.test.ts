/** Tests the portal's forms: ambiguous numbers, restored drafts, and conflicting edits. */
import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, manager, buildingId, logIn } = await setUpPortal();

const office = rest.as(manager);
const billing = `/buildings/${buildingId}/billing`;
const OLD_IBAN = "DE89370400440532013000";
const NEW_IBAN = "DE02120300000000202051";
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
  it("a form shows how it parsed a number, and asks when the number is ambiguous", async () => {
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

  it("after a reload, a form restores only the edited fields, says so, and submits only those", async () => {
    const page = await openSettings();
    await page.getByLabel("Days to pay").fill("30");
    await page.reload();
    await press(page, "Discard it");
    expect(await page.getByLabel("Days to pay").inputValue()).toBe("14");

    await page.getByLabel("Reminder 2: fee").fill("2,50");
    await change({ iban: NEW_IBAN });
    await page.reload();
    await page.getByText("What you typed earlier has been restored.").waitFor();
    const [request] = await Promise.all([
      page.waitForRequest((request) => request.method() === "PATCH"),
      press(page, "Save"),
    ]);
    expect(request.postDataJSON()).toEqual({ reminderFees: [0, 250] });
    await page.getByText("Saved.").waitFor();
    await page
      .locator("form [type=submit][aria-disabled=true]")
      .waitFor({ state: "detached" });
    await page.getByText("has been restored.").waitFor({ state: "detached" });
    expect(await page.getByLabel("Reminder 2: fee").inputValue()).toBe("2.50");
    expect(await stored()).toMatchObject({ iban: NEW_IBAN, reminderFees: [0, 250] });
  });

  it.each([
    ["Keep mine", { paymentDays: 30, country: "AT" }],
    ["Take their change", { paymentDays: 10, country: "FR" }],
  ])(
    'a form asks before overwriting a colleague\'s change, and applies the choice "%s"',
    async (choice, expected) => {
      const page = await openSettings();
      await page.getByLabel("Invoice issuer").fill("The Owners");
      await page.getByLabel("Days to pay").fill("30");
      await page.getByLabel("Country").selectOption("AT");
      await change({ paymentDays: 10, country: "FR", iban: NEW_IBAN });
      await press(page, "Save");
      await page.getByText("Country: France").waitFor();
      await page.reload();
      await page.getByText("Days to pay: 10").waitFor();
      await look(page, "form-conflict");
      expect((await stored()).ownerName).toBe("Lime Street Owners");
      await press(page, choice);
      await press(page, "Save");
      await page.getByText("Saved.").waitFor();
      expect(await stored()).toMatchObject({
        ...expected,
        ownerName: "The Owners",
        iban: NEW_IBAN,
      });
    },
  );
});

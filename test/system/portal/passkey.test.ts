/** Tests passkeys in the portal, with a virtual authenticator, and the confirmation before an account is deleted. */
import { it } from "@jest/globals";
import { claimPorts } from "../../../cli/system/ports.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, openBrowser } from "../../support/fixtures/portal.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, clock, manager, logIn } = await setUp(async (defer) => {
  // Passkeys need a domain name, and the server must know its origin in advance, so the port is reserved first.
  const [PORT] = await claimPorts(1, 31_000, [], "127.0.0.1");
  const house = await openHouse(defer, { PORT });
  return { ...house, ...(await openBrowser(defer, `http://localhost:${PORT}`)) };
});

const pressDelete = (page) =>
  page.getByRole("button", { name: "Delete my account" }).last().click();
async function askToDelete(page, { email }) {
  await clock.advance(5 * 60_000);
  await page.goto(new URL("/app/settings", page.url()).href);
  await pressDelete(page);
  await page.getByLabel("Type your e-mail address").fill(email);
  await pressDelete(page);
  await page.getByText("Please confirm that it is you").waitFor();
}

describeInChromium("passkeys", () => {
  it("five minutes after the login, deleting the account asks for the password", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    const page = await logIn(ann, "/app/settings");
    await askToDelete(page, ann);
    await page.getByLabel("Current password").fill("not her password");
    await pressDelete(page);
    await page.getByText("This is not your current password.").first().waitFor();
    await page.getByLabel("Current password").fill(ann.password);
    await pressDelete(page);
    await page.getByText("Your account has been deleted.").waitFor();
  });

  it("a user adds a passkey in the settings, logs in with it without a password, and confirms with it that the account is to be deleted", async () => {
    const page = await logIn(manager, "/app/settings/security");
    const device = await page.context().newCDPSession(page);
    await device.send("WebAuthn.enable");
    await device.send("WebAuthn.addVirtualAuthenticator", {
      options: {
        protocol: "ctap2",
        transport: "internal",
        hasResidentKey: true,
        hasUserVerification: true,
        isUserVerified: true,
      },
    });
    await page.getByRole("button", { name: "Add a passkey" }).click();
    await page.getByLabel("Name of this device").fill("Office laptop");
    await page.getByLabel("Current password").fill(manager.password);
    await page.keyboard.press("Enter");
    await page.getByRole("listitem").getByText("Office laptop").waitFor();
    await look(page, "settings-passkeys");
    await page.getByRole("link", { name: "More" }).click();
    await page.getByRole("button", { name: "Log out" }).click();
    await page.getByRole("button", { name: "Use a passkey" }).click();
    await page.getByRole("banner").getByText("Lime").waitFor();
    await askToDelete(page, manager);
    await look(page, "confirm-deletion");
    await page.getByRole("button", { name: "Use a passkey" }).click();
    await page.getByText("Your passkey was accepted.").waitFor();
    await pressDelete(page);
    await page.getByText("Your account has been deleted.").waitFor();
  });
});

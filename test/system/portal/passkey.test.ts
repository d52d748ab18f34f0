/** Tests passkeys in the portal, with a virtual authenticator. */
import { it } from "@jest/globals";
import { claimPorts } from "../../../cli/system/ports.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, openBrowser } from "../../support/fixtures/portal.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { manager, logIn } = await setUp(async (defer) => {
  // Passkeys need a domain name, and the server must know its origin in advance, so the port is reserved first.
  const [PORT] = await claimPorts(1, 31_000, [], "127.0.0.1");
  const house = await openHouse(defer, { PORT });
  return { ...house, ...(await openBrowser(defer, `http://localhost:${PORT}`)) };
});

describeInChromium("passkeys", () => {
  it("a user adds a passkey in the settings, and logs in with it without a password", async () => {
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
  });
});

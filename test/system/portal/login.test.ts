/** Tests registration, login, language choice and invalid links in the portal. */
import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, clock, admin, manager, buildingId, unitId, open, logIn } =
  await setUpPortal();

/** Returns the path of the link to a view in the newest e-mail to this address. */
async function findLink(email: string, view: string): Promise<string> {
  await rest.settled();
  const [{ text }] = (await rest.as(admin).get(`/ops/deliveries?to=${email}`)).body.items;
  return new RegExp(`/app/${view}\\S+`).exec(text)[0];
}

describeInChromium("registration and login", () => {
  it("a printed join code leads through registration and login into the building", async () => {
    const { code } = (
      await rest.ok(201, rest.as(manager).post(`/units/${unitId}/codes`, {}))
    ).body;
    const [email, password] = ["zoe@example.com", "a long password of Zoe"];
    const page = await open(`/join#code=${code}`);
    await page.getByRole("heading", { name: "Join your building" }).waitFor();
    await look(page, "join");
    await page.getByRole("button", { name: "Create an account" }).click();
    await page.getByLabel("E-mail").fill(email);
    await look(page, "register");
    await page.keyboard.press("Enter");
    await page.getByText(`sent to ${email}`).waitFor();

    await page.goto(
      `${rest.url}/verify-email#token=${await rest.mailedToken(admin, email)}`,
    );
    await page.getByLabel("Your name").fill("Zoe");
    expect(await page.getByLabel("E-mail").inputValue()).toBe(email);
    await page.getByLabel("New password").fill("password1234");
    await page.keyboard.press("Enter");
    await page.getByRole("alert").getByText("too easy to guess").waitFor();
    await page.getByLabel("New password").fill("Residents2027!");
    await page.getByText("such as our name").waitFor();
    await look(page, "verify");
    await page.getByLabel("New password").fill(password);
    await page.getByText("such as our name").waitFor({ state: "hidden" });
    await page.getByRole("button", { name: "Confirm" }).click();
    await page.getByText("Your address is confirmed.").waitFor();
    await page.getByLabel("Password").fill(password);
    await look(page, "login");
    await page.getByRole("button", { name: "Log in" }).click();
    await page.getByRole("button", { name: "Join your building" }).click();
    await page.getByRole("banner").getByText("Lime").waitFor();
  });

  it("a verification link that can't be used leads to the login or to a new e-mail, and the form appears if the check fails", async () => {
    const email = "una@example.com";
    await rest.ok(201, rest.post("/auth/register", { email }));
    const token = await rest.mailedToken(admin, email);
    const page = await open(
      `/app/verify-email#token=${token.replace(/[^.]+$/, "A".repeat(86))}`,
    );
    await page.getByText("no longer valid").waitFor();
    await look(page, "verify-expired");
    await page.getByRole("button", { name: "Send me a link" }).click();
    await page.getByText(`sent to ${email}`).waitFor();

    const usedPage = await open(await findLink(email, "verify-email"));
    await usedPage.getByLabel("New password").waitFor();
    await rest.ok(200, rest.post("/auth/verify-email", { token }));
    await usedPage.reload();
    await usedPage.getByRole("link", { name: "Forgot your password?" }).waitFor();
    await look(usedPage, "verify-used");
    await usedPage.route("**/auth/check-verification", (route) => route.abort());
    await usedPage.reload();
    await usedPage.getByLabel("Your name").fill("Una");
    await usedPage.getByLabel("New password").fill("a long password of Una");
    await usedPage.keyboard.press("Enter");
    await usedPage.getByText("This link was already used").waitFor();
  });

  it("a change of address is confirmed only after the login to the account that has asked for it", async () => {
    const [vera, email] = [await rest.newPerson(admin, "Vera"), "vera@example.org"];
    await rest.ok(
      202,
      rest.as(vera).post("/users/me/email", { email, currentPassword: vera.password }),
    );
    const page = await open(await findLink(email, "confirm-email"));
    await page.getByRole("button", { name: "Confirm" }).click();
    await page.getByText("If you did not ask for it").waitFor();
    await look(page, "confirm-login");
    await page.getByLabel("E-mail").fill(vera.email);
    await page.getByLabel("Password").fill(vera.password);
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Confirm" }).click();
    await page.getByText("sent to your old address").waitFor();
    await page.goto(`${rest.url}${await findLink(vera.email, "confirm-email")}`);
    await page.getByRole("button", { name: "Confirm" }).click();
    await page.getByRole("link", { name: "Continue" }).waitFor();
    await rest.login(email, vera.password);
  });

  it("a reset asks for the name only if it sets the account's first password", async () => {
    const email = "sweetie84@example.com";
    await rest.ok(201, rest.post("/auth/register", { email }));
    for (const isFirst of [true, false]) {
      const password = `seven quiet owls ${isFirst ? "in a barn" : "on a roof"}`;
      await rest.ok(202, rest.post("/auth/forgot-password", { email }));
      const page = await open(await findLink(email, "reset-password"));
      await page.getByLabel("New password").fill(password);
      expect(await page.locator("[autocomplete=username]").inputValue()).toBe(email);
      const name = page.locator("[name=displayName]");
      expect(await name.count()).toBe(isFirst ? 1 : 0);
      if (isFirst) await name.fill("Sara Real");
      await page.keyboard.press("Enter");
      await page.getByText("Your new password is set.").waitFor();
      await page.getByLabel("Password").fill(password);
      await page.keyboard.press("Enter");
      await page.locator("#content h1").waitFor();
      const sara = await rest.login(email, password);
      expect((await rest.as(sara).get("/users/me")).body.displayName).toBe("Sara Real");
    }
  });

  it("a newly joined building appears even if the server's first responses don't include it yet", async () => {
    const yara = await rest.newPerson(admin, "Yara");
    const { body: json } = await rest.ok(200, rest.as(yara).get("/buildings"));
    await rest.moveIn(yara, manager, unitId);
    const page = await logIn(yara);
    await page.route("**/api/v1/buildings?*", (route) => route.fulfill({ json }), {
      times: 2,
    });
    await page.reload();
    await page
      .getByRole("main")
      .getByRole("link", { name: "Report a problem" })
      .waitFor();
  });

  it("a building that the user has lost access to disappears even if the server's first responses still include it", async () => {
    const { body: json } = await rest.ok(200, rest.as(manager).get("/buildings"));
    const page = await logIn(await rest.newPerson(admin, "Xenia"));
    let reads = 0;
    await page.route("**/api/v1/buildings?*", (route) =>
      ++reads > 2 ? route.continue() : route.fulfill({ json }),
    );
    await page.reload();
    await page.getByRole("banner").getByText("Residents").waitFor();
    expect(reads).toBeGreaterThan(2);
  });

  it("a login survives a reload, can't be read by scripts, and logging out ends it in all tabs", async () => {
    const page = await logIn(manager, "/app/menu");
    await page.reload();
    await page.getByRole("heading", { name: "Menu" }).waitFor();
    await look(page, "menu");
    const cookie = (await page.context().cookies()).find(
      ({ name }) => name === "residents_session",
    );
    expect(cookie).toMatchObject({ httpOnly: true, sameSite: "Strict" });
    const readable = await page.evaluate(
      "JSON.stringify([document.cookie, localStorage, sessionStorage])",
    );
    expect(readable).not.toContain(cookie.value);
    expect(readable).not.toContain("eyJ");
    const second = await page.context().newPage();
    await second.goto(`${rest.url}/app/menu`);
    await second.getByRole("button", { name: "Log out" }).click();
    await page.getByRole("button", { name: "Log in" }).waitFor();
    expect(await page.context().cookies()).toEqual([]);
  });

  it("a login survives the loss of localStorage, and a logout without a connection holds", async () => {
    const page = await logIn(manager, "/app/menu");
    await page.evaluate("localStorage.clear()");
    await page.reload();
    await page.getByRole("heading", { name: "Menu" }).waitFor();
    await page.route("**/auth/logout", () => {});
    await page.getByRole("button", { name: "Log out" }).click();
    await page.getByRole("button", { name: "Log in" }).waitFor();
    await page.reload();
    await page.getByRole("button", { name: "Log in" }).waitFor();
  });

  it("a failed logout is sent again at the next load or when the device is online, and doesn't end a newer login", async () => {
    const wim = await rest.newPerson(admin, "Wim");
    const page = await open("/app/menu");
    const logOutButton = page.getByRole("button", { name: "Log out" });
    async function enter() {
      await page.getByLabel("E-mail").fill(wim.email);
      await page.getByLabel("Password").fill(wim.password);
      await page.keyboard.press("Enter");
      await page.locator("#content h1").waitFor();
      await page.goto(`${rest.url}/app/menu`);
      await logOutButton.waitFor();
    }
    async function failToLogOut() {
      await enter();
      await page.route("**/auth/logout", (route) => route.abort());
      await logOutButton.click();
      await page.getByRole("button", { name: "Log in" }).waitFor();
    }
    const countSessions = async () =>
      (await rest.as(wim).get("/users/me/sessions")).body.items.length;
    const goOnline = () => page.evaluate("dispatchEvent(new Event('online'))");
    const before = await countSessions();
    for (const retry of [() => page.reload(), goOnline]) {
      await failToLogOut();
      expect(await countSessions()).toBe(before + 1);
      await page.unroute("**/auth/logout");
      await Promise.all([page.waitForResponse("**/auth/logout"), retry()]);
      expect(await countSessions()).toBe(before);
    }
    await failToLogOut();
    await enter();
    await page.unroute("**/auth/logout");
    await goOnline();
    await page.reload();
    await logOutButton.waitFor();
  });

  it("a join code that has waited for more than an hour is not offered to the next user", async () => {
    const page = await open("/join#code=ABCD-EFGH");
    await page.locator("[name=known]").click();
    await page.getByLabel("E-mail").fill(manager.email);
    await page.getByLabel("Password").fill(manager.password);
    await page.clock.setFixedTime(Date.now() + 61 * 60_000);
    await page.keyboard.press("Enter");
    await page.locator("#content h1").waitFor();
    expect(await page.evaluate("JSON.stringify(localStorage)")).not.toContain("ABCD");
  });

  it("the portal uses the browser's language, and switching language keeps typed text", async () => {
    const page = await open("/", { locale: "de-AT" });
    await page.getByLabel("E-Mail").fill("half@typed");
    await page.getByRole("button", { name: "Українська" }).click();
    await page.getByRole("heading", { name: "Увійти" }).waitFor();
    expect(await page.getByLabel("Електронна пошта").inputValue()).toBe("half@typed");
    expect(await page.locator("html").getAttribute("lang")).toBe("uk");
  });

  it("an incomplete reset link shows an explanation, and a used one offers a new link", async () => {
    const page = await open("/reset-password");
    await page.getByRole("alert").getByText("This link is incomplete.").waitFor();
    const { email } = await rest.newPerson(admin, "Rosa");
    await rest.ok(202, rest.post("/auth/forgot-password", { email }));
    const link = await findLink(email, "reset-password");
    const reset = {
      token: link.split("token=")[1],
      password: "seven quiet owls in a barn",
    };
    await rest.ok(204, rest.post("/auth/reset-password", reset));
    const used = await open(link);
    await used.getByText("no longer valid").waitFor();
    await look(used, "reset-used");
    await used.getByRole("button", { name: "Send me a link" }).click();
    await used.getByText("is on its way").waitFor();
    expect(await findLink(email, "reset-password")).not.toBe(link);
  });

  it("an invitation that was accepted says so, and offers no form", async () => {
    const { email } = await rest.newPerson(admin, "Ines");
    const contacts = [{ email, name: "Ines", unit: "A1" }];
    await rest.ok(
      200,
      rest.as(manager).post(`/buildings/${buildingId}/contacts`, { contacts }),
    );
    await rest.as(manager).post(`/buildings/${buildingId}/invitations`, {});
    const page = await open(await findLink(email, "join"));
    await page.getByRole("button", { name: "Accept the invitation" }).click();
    await page.getByText("was added to your account").waitFor();
    await page.reload();
    await page.getByText("You have already accepted this invitation.").waitFor();
  });
});

describeInChromium("lost responses", () => {
  /** Lets the requests reach the server, but neither their responses nor their cookies the browser. */
  const loseResponses = (page, path, method) =>
    page.route(`**/api/v1${path}`, async (route) => {
      const request = route.request();
      if (request.method() !== method) return route.continue();
      const headers = await request.allHeaders();
      await fetch(request.url(), { method, headers, body: request.postData() });
      await route.abort();
    });

  it("a user stays logged in if the response to a refresh was lost more than ten seconds ago", async () => {
    const page = await logIn(await rest.newPerson(admin, "Lea"), "/app/menu");
    await loseResponses(page, "/auth/refresh", "POST");
    await Promise.all([
      page.waitForEvent("requestfailed", (request) => request.url().endsWith("/refresh")),
      page.reload(),
    ]);
    await page.goto("about:blank");
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await clock.advance(13_000);
    await page.goto(`${rest.url}/app/menu`);
    await page.getByRole("heading", { name: "Menu" }).waitFor();
  });

  it("the login page says that the password has changed, also after a reload", async () => {
    const pia = await rest.newPerson(admin, "Pia");
    const page = await logIn(pia, "/app/settings/security");
    await page.getByText("You can't add a passkey here.").waitFor();
    await loseResponses(page, "/auth/change-password", "POST");
    await page.getByRole("button", { name: "Change the password" }).click();
    await page.getByLabel("Current password").fill(pia.password);
    await page.getByLabel("New password").fill("seven quiet owls in a barn");
    await page.keyboard.press("Enter");
    await page.getByText("Your password was changed.").waitFor();
    await page.reload();
    await page.getByText("Your password was changed.").waitFor();
  });

  it("the login page says that the account may have been deleted", async () => {
    const dora = await rest.newPerson(admin, "Dora");
    const page = await logIn(dora, "/app/settings");
    await loseResponses(page, "/users/me", "DELETE");
    await page.getByRole("button", { name: "Delete my account" }).click();
    await page.getByLabel("Type your e-mail address").fill(dora.email);
    await page.keyboard.press("Enter");
    await page.getByText("Your account may have been deleted").waitFor();
    await look(page, "login-deleted");
  });
});

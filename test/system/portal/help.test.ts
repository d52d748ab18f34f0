/** Staff and residents open the managers' pages of the manual from a view's Help link. */
import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, look, PHONE, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, admin, unitId, buildingId, manager, logIn } = await setUpPortal();

const follow = (page, name) =>
  page.getByRole("link", { name, exact: true }).first().click();
const waitForSection = (page, title) =>
  page.waitForFunction((text) => {
    const heading = [...document.querySelectorAll("h2")].find(
      (h2) => h2.textContent === text,
    );
    return Math.abs(heading?.getBoundingClientRect().top) < 40;
  }, title);

describeInChromium("the help", () => {
  it("a resident opens the residents' help in her language from the menu, and is not offered the managers' guide", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    await rest.moveIn(ann, manager, unitId);
    await rest.ok(200, rest.as(ann).patch("/users/me", { locale: "uk" }));
    const page = await logIn(ann, "/app/menu");
    await follow(page, "Довідка");
    await page.getByRole("heading", { name: "Як повідомити про проблему" }).waitFor();
    await look(page, "help-resident");
    expect(await page.locator("nav a[href$=managers]").count()).toBe(0);
  });

  it.each([
    ["en", DESK, "Help", "Bank statements", "your to-do list", "The start page"],
    ["de", PHONE, "Hilfe", "Bankauszüge", "Ihre Aufgabenliste", "Die Startseite"],
  ])(
    "a manager whose language is %s opens the help for the current view, sees its pictures and follows its links",
    async (locale, viewport, help, section, link, linkedSection) => {
      await rest.ok(200, rest.as(manager).patch("/users/me", { locale }));
      const page = await logIn(manager, `/app/b/${buildingId}/money/bank`, { viewport });
      await page.locator(`html[lang=${locale}] #content h1`).waitFor();
      await follow(page, help);
      await waitForSection(page, section);
      await page.locator("img[src*=transfers]").evaluate((image) => image.decode());
      await page.goBack();
      await page.waitForURL(/money\/bank$/);
      await follow(page, help);
      await waitForSection(page, section);

      // The second click on a link changes no address, but must scroll too.
      for (let click = 0; click < 2; click++) {
        await page.locator("article a[href$=bank-statements]").first().click();
        await waitForSection(page, section);
      }
      await look(page, `help-guide-${locale}`);
      await follow(page, link);
      await waitForSection(page, linkedSection);
      expect(page.url()).toContain(
        `/app/b/${buildingId}/help?page=portal&section=the-start-page`,
      );
      await page.locator("nav a[href$=rights]").click();
      await page.locator("#who-may-do-what").waitFor();
      await look(page, `help-rights-${locale}`);
    },
  );
});

/** Tests what remains in the portal after an account is deleted or a manager leaves, and what a tradesperson can see. */
import { expect, it } from "@jest/globals";
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, world, admin, manager, buildingId, unitId, logIn } = await setUpPortal();

const building = `/buildings/${buildingId}`;
async function post(by, path, body = {}) {
  const answer = await rest.as(by).post(path, body);
  expect(answer.status < 300 || answer.body).toBe(true);
  await rest.settled();
  return answer.body;
}
async function newWorker(name, role) {
  const person = await rest.newPerson(admin, name);
  await post(admin, `/users/${person.id}/roles`, { role, buildingId });
  return rest.login(person.email, person.password);
}
const sees = (page, text) => page.getByRole("main").getByText(text).first().waitFor();
const press = (page, name) => page.getByRole("button", { name }).last().click();
const setLocale = (person, locale) =>
  rest.ok(200, rest.as(person).patch("/users/me", { locale }));

describeInChromium("deleted accounts and changed roles", () => {
  it("an owner who deletes her account is told that she still owes fees, and the manager is told to bill her by letter", async () => {
    const ida = await rest.newPerson(admin, "Ida");
    await post(manager, `/units/${unitId}/contacts`, {
      name: "Ida Winter",
      email: ida.email,
      relation: "owner",
    });
    await post(ida, "/residencies", { unitId });
    const ownerPage = await logIn(ida, "/app/settings");
    await press(ownerPage, "Delete my account");
    await ownerPage.getByText("You still owe your fees").waitFor();
    await look(ownerPage, "delete-account");
    await ownerPage.getByRole("dialog").getByRole("textbox").fill(ida.email);
    await press(ownerPage, "Delete my account");
    await ownerPage.getByText("Your account has been deleted.").waitFor();
    await rest.settled();

    const page = await logIn(manager, "/app/notifications");
    await page.getByText("please send letters from now on").click();
    await sees(page, /Deleted their login on .*: send letters/);
    await look(page, "flat-without-login");
    await page.getByRole("button", { name: "Delete", exact: true }).click();
    await page.getByText("The name of Ida Winter is erased").waitFor();
    await page.locator("dialog [type=submit]").click();
    await page.getByText("Ida Winter").first().waitFor({ state: "detached" });
  });

  it("the portal lists flats that an earlier release left without a payer, and lets the manager enter a name", async () => {
    await world.client
      .db(`${world.env.DB_PREFIX}_residency`)
      .collection("residencies")
      .updateMany({}, { $unset: { isContinued: 1 } });
    const page = await logIn(manager, "/app/people");
    await setLocale(manager, "de");
    await page.reload();
    await sees(page, "Eigentümer, Zugang am");
    await look(page, "lost-payers");
    await press(page, "Namen eintragen");
    await page.getByRole("dialog").getByRole("textbox").fill("Ida Winter");
    await look(page, "lost-payer-name");
    await page.locator("dialog [type=submit]").click();
    await page.getByText("Eigentümer, Zugang am").waitFor({ state: "detached" });
    await sees(page, "Ida Winter");
    await setLocale(manager, "en");
  });

  it("a manager can accept a tradesperson's offer that a former manager had requested", async () => {
    await rest.ok(
      200,
      rest.as(manager).patch(`${building}/billing`, { currency: "EUR" }),
    );
    const [joe, leaver] = [
      await newWorker("Joe", "provider"),
      await newWorker("Leaver", "manager"),
    ];
    const quote = await post(leaver, `${building}/quotes`, {
      userId: joe.id,
      title: "Roof",
      description: "It leaks.",
    });
    await post(joe, `/quotes/${quote.id}/offers`, {
      lines: buildOfferLines(80_000),
      ...buildWorkSlot(new Date()),
    });
    await rest.ok(
      204,
      rest.as(admin).delete(`/users/${leaver.id}/roles/manager?buildingId=${buildingId}`),
    );

    const page = await logIn(manager, "/app/");
    await page.getByRole("main").getByRole("link", { name: "Answer the offer" }).click();
    await press(page, "Order for");
    await sees(page, "Offer accepted");
    await sees(page, "Leaver");
    await look(page, "building-order");
    await setLocale(manager, "de");
    await page.reload();
    await sees(page, "Angebot angenommen");
    await look(page, "building-order-de");

    const providerPage = await logIn(joe, "/app/");
    await look(providerPage, "tradesperson-start");
    expect(await providerPage.locator("a[href$='/posts']").count()).toBe(0);
    await providerPage.goto(`${rest.url}/app/conversations/new`);
    await sees(providerPage, "Lime-manager");
    await look(providerPage, "tradesperson-writes");
  });
});

/** Tests codes, the merging of entries, a request for a partner, and a removed building in the portal. */
import { readFile } from "node:fs/promises";
import { expect, it } from "@jest/globals";
import { textOfPdf } from "../../support/documents.ts";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  fill,
  inDialog,
  link,
  openMenuEntry,
  row,
  sees,
  submitDialog,
  uploadCsv,
} from "../../support/fixtures/portal-steps.ts";

const { rest, admin, manager, buildingId, unitId, logIn } = await setUpPortal();

const building = `/buildings/${buildingId}`;
const post = async (path, body = {}) => (await rest.as(manager).post(path, body)).body;
const openByKeyboard = async (page, name) => {
  await tabTo(button(page, name));
  await page.keyboard.press("Enter");
};

describeInChromium("joining a flat", () => {
  it("a manager creates and revokes codes, prints a personal code, and merges an owner who is listed twice", async () => {
    await rest.ok(
      200,
      rest.as(manager).patch(`${building}/billing`, { currency: "EUR" }),
    );
    await post(`/units/${unitId}/contacts`, { name: "Paula Paper", relation: "owner" });
    const account = await post(`${building}/payer-accounts`, {
      name: "Paula Paper",
      unitId,
    });
    const page = await logIn(manager, "/app/people", { viewport: DESK });
    await openByKeyboard(page, "Print personal codes");
    await page.getByLabel("A1 · Paula Paper · Owner").waitFor();
    await look(page, "personal-codes");
    const [file] = await Promise.all([page.waitForEvent("download"), submitDialog(page)]);
    expect(await textOfPdf(await readFile(await file.path()))).toContain("Paula Paper");

    await link(page, "A1").click();
    await inDialog(row(page, "Personal code for Paula Paper"), "Revoke");
    await sees(page, "This flat has no open code.");
    await openByKeyboard(page, "Create a code");
    await submitDialog(page);
    const code = await page.getByRole("status").locator("strong").textContent();
    await look(page, "flat-codes");
    const paula = await rest.newPerson(admin, "Paula");
    const { id } = (await rest.ok(201, rest.as(paula).post("/residencies", { code })))
      .body;
    await rest.settled();

    await page.reload();
    await openByKeyboard(page, "Merge entries");
    await fill(page.getByRole("dialog"), { "The same person as": id });
    await page.getByLabel("Link the payer account “Paula Paper”").waitFor();
    await look(page, "merge-entries");
    await submitDialog(page);
    await row(page, /Paula Paper\s*Joined\s*Owner/).waitFor();
    await rest.ok(200, rest.as(paula).get(`/payer-accounts/${account.id}`));
  });

  it("a resident asks for her partner to be added, and the manager confirms it", async () => {
    const rita = await rest.newPerson(admin, "Rita");
    await rest.moveIn(rita, manager, unitId);
    const phone = await logIn(rita, "/app/buildings");
    await link(phone, "A1, Lime").click();
    await openByKeyboard(phone, "Add somebody who lives with you");
    await submitDialog(phone, { Name: "Pat Pine", "E-mail": "pat@example.com" });
    await sees(phone, "The management has not decided yet.");
    await rest.settled();
    const listTitles = async (person) =>
      (await rest.as(person).get("/notifications")).body.items.map(({ title }) => title);
    expect(await listTitles(manager)).toContain("Flat A1: a request to add somebody");

    const page = await logIn(manager, "/app/people/claims");
    await link(page, "Pat Pine").click();
    await link(page, "A1, Lime").click();
    await sees(page, "Requests to add somebody");
    await look(page, "partner-request-in-flat");
    await link(page, "Pat Pine").click();
    await sees(page, "pat@example.com");
    await look(page, "partner-request");
    await openByKeyboard(page, "Confirm");
    await sees(page, "Pat Pine gets an invitation.");
    await link(page, "A1, Lime").click();
    await button(row(page, "Pat Pine"), "Withdraw the invitation and delete").waitFor();
    await rest.settled();
    expect(await listTitles(rita)).toContain("Your request was confirmed");
    await phone.reload();
    await sees(phone, "Living here too");
    await openByKeyboard(phone, "Add somebody who lives with you");
    await fill(phone, { Name: "Pat Pine", "E-mail": "pat@example.com" });
    await phone.getByRole("dialog").locator("[type=submit]").click();
    await sees(phone, "This person is already listed in your flat.");
    await look(phone, "partner-again");
  });

  it("a manager erases a former tenant, and is warned by an import and by his request to join", async () => {
    const { id: flatId } = await post(`${building}/units`, { name: "Z9" });
    const { id } = await post(`/units/${flatId}/contacts`, {
      name: "Tim",
      from: "2020-01-01",
    });
    await rest.as(manager).patch(`/contacts/${id}`, { to: "2025-03-31" });
    const page = await logIn(manager, `/app/people/${buildingId}/${flatId}`);
    const open = (path) => page.goto(new URL(path, page.url()).href);
    await button(row(page, "Tim"), "Delete").click();
    await page.getByLabel("Erase the name and contact details too").check();
    await look(page, "erase-leaver");
    await submitDialog(page);

    await open("/app/people/import");
    await uploadCsv(page, ["Flat;Name", "Z9;Tim"]);
    await sees(page, "Is Tim that person?");
    await look(page, "import-erased-stay");
    await page.getByLabel("Yes: leave the line out").check();
    await button(page, "Import").click();
    await sees(page, "New flats: 0, new people: 0");

    const tim = await rest.newPerson(admin, "Tim");
    await rest.ok(201, rest.as(tim).post("/residencies", { unitId: flatId }));
    await open("/app/people/claims");
    await sees(page, "This may be the person who moved out");
    await link(page, "Tim").click();
    await button(page, "Confirm").click();
    await page
      .getByRole("dialog")
      .getByText("This may be the person who moved out")
      .waitFor();
    await look(page, "request-of-former-tenant");
  });

  it("a manager confirms a first day that an overwritten entry has kept", async () => {
    const { id: flatId } = await post(`${building}/units`, { name: "Z8" });
    const { id } = await post(`/units/${flatId}/contacts`, {
      name: "Tom",
      from: "2012-01-01",
    });
    const nina = await rest.newPerson(admin, "Nina");
    await rest.as(manager).patch(`/contacts/${id}`, { name: "Nina", email: nina.email });
    const { body } = await rest.as(nina).post("/residencies", { unitId: flatId });
    const page = await logIn(manager, `/app/residencies/${body.id}`);
    await sees(page, "may be left over from the previous person");
    await look(page, "unconfirmed-first-day");
    await button(page, "Confirm the first day").click();
    await button(page, "Confirm the first day").waitFor({ state: "detached" });
  });

  it("a tenant who has joined before his first day is not asked for a code", async () => {
    const { id: contactId } = await post(`/units/${unitId}/contacts`, {
      name: "Tom",
      from: "2090-02-01",
    });
    const { code } = await post(`/units/${unitId}/codes`, { contactId });
    const tom = await rest.newPerson(admin, "Tom");
    await rest.ok(201, rest.as(tom).post("/residencies", { code }));
    const phone = await logIn(tom);
    await sees(phone, "You will have access from");
    expect(await link(phone, "Join your building").count()).toBe(0);
  });
});

describeInChromium("a removed building", () => {
  it("its manager still opens its books, whether or not she has another building", async () => {
    const beech = await rest.newBuilding(admin, "Beech");
    await rest.ok(200, rest.as(admin).post(`/buildings/${beech.buildingId}/retire`, {}));
    const alone = await logIn(beech.manager, "/app/", { viewport: DESK });
    await sees(alone, "Beech was removed.");

    await rest.ok(
      200,
      rest
        .as(admin)
        .post(`/users/${beech.manager.id}/roles`, { role: "manager", buildingId }),
    );
    const page = await logIn(beech.manager, "/app/buildings", { viewport: DESK });
    await link(page, "Removed buildings").click();
    await link(page, "Beech").click();
    await sees(page, "Beech was removed.");
    await openMenuEntry(page, "Money");
    await page.waitForURL(`**/b/${beech.buildingId}/money`);
    await page.reload();
    await sees(page, "Beech was removed.");
    await look(page, "removed-building");
    await page.goto(page.url().replace(/money$/, "people"));
    await link(page, "Staff").waitFor();
    expect(
      await page.locator("main .page-actions :is(a, button):visible").allInnerTexts(),
    ).toEqual([]);
  });
});

/** Tests how people get into a building through the portal: imported lists, invitations and claims. */
import { readFile } from "node:fs/promises";
import { expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { waitFor } from "#harness/waits";
import { describeInChromium, tabTo } from "../../support/fixtures/pages.ts";
import { DESK, look, setUpPortal } from "../../support/fixtures/portal.ts";
import { download, inDialog } from "../../support/fixtures/portal-steps.ts";
import { workbook } from "../../support/xlsx.ts";

const { rest, admin, manager, unitId, buildingId, open, logIn } = await setUpPortal();
const building = `/buildings/${buildingId}`;

const button = (page, name) => page.getByRole("button", { name, exact: true }).last();
const link = (page, name) => page.getByRole("main").getByRole("link", { name });
const row = (page, hasText) => page.locator("li, tr").filter({ hasText });
const upload = (page, name, buffer) =>
  page.locator("[name=file]").setInputFiles({ name, mimeType: "text/csv", buffer });
const findFlats = async (q) =>
  (await rest.as(manager).get(`${building}/people?q=${q}`)).body.items;
const waitForInvitation = (email) =>
  waitFor(
    async () => {
      const { items } = (await rest.as(admin).get(`/ops/deliveries?to=${email}`)).body;
      return items[0]?.text.match(/\/join#token=\S+/)?.[0];
    },
    { message: `an invitation to ${email}` },
  );

const LIST = [
  "Eigentümerliste Lindenstraße 1",
  "Objekt;Etage;MEA;Vorname;Nachname;E-Mail;Rolle;Saldo",
  "W 1;EG;285,32;Anna;Roth;anna@example.com;Eigentümerin;-250,00",
  "W 2;1. OG;314,68;Jürgen;Weiß;juergen@example.com;Mieter;0,00",
  "W 2;1. OG;314,68;Käthe;Weiß;;Familie;",
  "W 10;DG;400,00;Olena;Bondar;olena(at)example.com;Eigentümerin;12,50",
  "Summe;;1.000,00;;;;;",
].join("\r\n");

describeInChromium("adding people to a building", () => {
  it("a manager maps and imports a German owner list and invites everybody, and one person accepts", async () => {
    const office = await logIn(manager, "/app/people", { viewport: DESK });
    await link(office, "Import a list").click();
    await upload(office, "Eigentümer.csv", Buffer.from(LIST, "latin1"));
    await office.getByRole("alert").getByText("is not in UTF-8").waitFor();
    await office.getByLabel("Characters of the file").selectOption("windows-1251");
    await office.getByText("Jьrgen").waitFor();
    await office.getByLabel("Characters of the file").selectOption("windows-1252");
    await office.getByText("Jürgen").waitFor();
    await button(office, "Check again").click();
    await office.getByRole("alert").getByText("no column was found").waitFor();
    await row(office, "Nachname").getByText("Roth · Weiß · Bondar").waitFor();
    await look(office, "import-asks");
    await office.getByLabel("Read “Objekt” as").selectOption("Flat");
    await tabTo(button(office, "Check again"));
    await office.keyboard.press("Enter");
    await row(office, "Line 6, E-mail").getByText("is not an e-mail address").waitFor();
    await row(office, "Line 7").getByText("is a sum").waitFor();
    await office.getByText("3 new, 0 changed").waitFor();
    await office.locator("[role=alert]:focus").waitFor();
    await look(office, "import-preview");
    expect(await findFlats("W")).toEqual([]);
    await office.getByLabel("Skip the lines with errors").check();
    await button(office, "Import").dblclick();
    await row(office, "W 2").getByText("Käthe Weiß").waitFor();
    await look(office, "people");

    await button(office, "Invite everybody").click();
    await look(office, "invite-all");
    await button(office, "Send the invitations").click();
    await row(office, "Anna Roth").getByText("Invited").waitFor();
    await button(office, "Print codes").click();
    const [saved] = await Promise.all([
      office.waitForEvent("download"),
      button(office, "Download the PDF").click(),
    ]);
    expect((await readFile(await saved.path())).toString("latin1", 0, 4)).toBe("%PDF");

    const anna = await open(await waitForInvitation("anna@example.com"));
    await anna.getByLabel("New password").fill("a long password for the flat");
    await look(anna, "invitation");
    await button(anna, "Accept the invitation").click();
    await anna.getByRole("banner").getByText("Lime").waitFor();
    await office.reload();
    await office.getByText("1 of 3 joined").waitFor();
    await office.getByRole("searchbox").fill("weiß");
    await row(office, "Anna Roth").waitFor({ state: "detached" });

    await link(office, "W 2").click();
    await button(office, "Add a person").click();
    await office.getByLabel("Name").fill("Max Weiß");
    await office.getByLabel("E-mail").first().fill("max@example.com");
    await office.getByLabel("Phone").fill("+49 30 901820");
    await look(office, "person-new");
    await button(office, "Save").click();
    await row(office, "Max Weiß").getByText("+4930901820").waitFor();
    await waitForInvitation("max@example.com");
    await button(row(office, "Käthe"), "Edit").click();
    await office.getByLabel("E-mail").fill("kaethe@example.com");
    await button(office, "Save").click();
    await button(row(office, "Käthe"), "Invite").click();
    await waitForInvitation("kaethe@example.com");
    await button(row(office, "Käthe"), "Record a move-out").click();
    await office.getByLabel("Last day").fill("2024-03-31");
    await office.getByLabel("access ends at once").check();
    await button(office, "Save").click();
    await row(office, "Käthe").getByText("Moved out").waitFor();
    await look(office, "flat");

    await link(office, "Back").click();
    await button(office, "Add a flat").click();
    await office.getByLabel("Name or number").fill("W 3");
    await office.keyboard.press("Enter");
    await office.getByRole("heading", { name: "W 3" }).waitFor();
  });

  it("a newcomer finds the building and is confirmed as a resident, and the manager records a backdated move-out", async () => {
    const nina = await rest.newPerson(admin, "Nina");
    const page = await logIn(nina, "/app/people");
    await link(page, "Join").click();
    await link(page, "I have no code").click();
    await page.getByLabel("Address or name").fill("lime street");
    await page.keyboard.press("Enter");
    await button(page, "I live here").waitFor();
    await look(page, "claim");
    await button(page, "I live here").click();
    await page.getByRole("dialog").getByLabel("Your flat").fill("Z 9");
    await page.keyboard.press("Enter");
    await page.getByRole("alert").getByText("no flat of this name").waitFor();
    await page.getByRole("dialog").getByLabel("Your flat").fill("a 1");
    await page.keyboard.press("Enter");
    await page.getByText("The management has received your request.").waitFor();
    await look(page, "claim-waits");

    const office = await logIn(manager, "/app/people", { viewport: DESK });
    await link(office, "wait for you: 1").click();
    await link(office, "Nina").waitFor();
    await look(office, "claims");
    await link(office, "Nina").click();
    await office.getByText("nina@example.com").waitFor();
    await look(office, "claim-decide");
    await tabTo(button(office, "Confirm"));
    await office.keyboard.press("Enter");
    await button(office.getByRole("dialog"), "Confirm").click();
    await button(page, "Go to your building").click();
    await page.getByRole("banner").getByText("Lime").waitFor();

    await button(office, "Record a move-out").click();
    await office.getByLabel("Last day").fill("2024-06-30");
    for (const stays of await office.getByLabel("No, stays").all()) await stays.check();
    await office.getByLabel("access ends at once").check();
    await button(office, "Save").click();
    await button(office, "Correct the last day").waitFor();
    const id = office.url().split("/").at(-1);
    expect((await rest.as(manager).get(`/residencies/${id}`)).body).toMatchObject({
      status: "ended",
      to: "2024-06-30",
    });
  });

  it("a manager moves a household to another flat, mistypes a last day and corrects it, and dismisses a question about a sale", async () => {
    const post = async (path, body) =>
      (await rest.ok(201, rest.as(manager).post(path, body))).body;
    const [first, second] = [
      await post(`${building}/units`, { name: "M 1" }),
      await post(`${building}/units`, { name: "M 2" }),
    ];
    const { code } = await post(`/units/${first.id}/codes`, { relation: "owner" });
    await rest.ok(
      201,
      rest.as(await rest.newPerson(admin, "Mia")).post("/residencies", { code }),
    );
    await post(`/units/${first.id}/contacts`, { name: "Kim Kid", relation: "family" });
    const tom = await post(`/units/${first.id}/contacts`, {
      name: "Tom Tenant",
      from: "2023-01-01",
    });
    const office = await logIn(manager, `/app/people/${buildingId}/${first.id}`, {
      viewport: DESK,
    });
    const dialog = office.getByRole("dialog");
    await button(row(office, "Tom"), "Move to another flat").click();
    await dialog.getByLabel("New flat").selectOption("M 2");
    await dialog.getByLabel("Day of the move").fill("2022-01-01");
    await dialog.getByLabel("No, stays").check();
    await dialog.getByLabel("access ends at once").check();
    await button(dialog, "Save").click();
    await dialog.getByRole("alert").waitFor();
    expect((await findFlats("M 2"))[0].people).toEqual([]);
    await button(dialog, "Close").click();

    // Without a tenant, the family belongs to the owner.
    await rest.as(manager).delete(`/contacts/${tom.id}`);
    await button(row(office, "Mia"), "Move to another flat").click();
    await dialog.getByLabel("New flat").selectOption("M 2");
    await dialog.getByLabel("Day of the move").fill("2024-01-01");
    await dialog.getByRole("group", { name: "Kim Kid" }).getByLabel("Yes").check();
    expect(await dialog.getByRole("group").count()).toBe(1);
    await dialog.getByLabel("access ends at once").check();
    await look(office, "move-to-flat");
    await button(dialog, "Save").click();
    await row(office, "Kim Kid").getByText("Moved out").waitFor();

    await office.goto(`${rest.url}/app/people/${buildingId}/${second.id}`);
    await button(row(office, "Mia"), "Record a move-out").click();
    await dialog.getByLabel("Last day").fill("2025-01-31");
    await dialog.getByLabel("Yes, on the same day").check();
    await button(dialog, "Save").click();
    await dialog.locator("[name=endsNow][aria-invalid]").waitFor();
    await dialog.getByLabel("access ends at once").check();
    await look(office, "move-out");
    await button(dialog, "Save").click();
    await dialog.waitFor({ state: "detached" });
    await link(office, "Mia").click();
    await button(office, "Correct the last day").click();
    await dialog.getByLabel("Last day", { exact: true }).fill("2125-01-31");
    await dialog.getByRole("group", { name: "Kim Kid" }).getByLabel("Yes").check();
    await button(dialog, "Save").click();
    await row(office, "Mia").getByText("Joined").waitFor();
    expect((await findFlats("M 2"))[0].people).toMatchObject([
      { name: "Mia", to: "2125-01-31" },
      { name: "Kim Kid", from: "2024-01-01", to: "2125-01-31" },
    ]);
    await button(row(office, "Kim Kid"), "Edit").click();
    await dialog.getByLabel("Stays after all").check();
    await dialog.getByRole("group", { name: "Mia" }).getByLabel("Yes").check();
    await button(dialog, "Save").click();
    await dialog.waitFor({ state: "detached" });
    expect((await findFlats("M 2"))[0].people).toMatchObject([
      { to: null },
      { to: null },
    ]);

    for (const [name, from] of [
      ["Sam", "2020-01-01"],
      ["Bea", "2025-01-01"],
    ])
      await post(`/units/${first.id}/contacts`, { name, from, relation: "owner" });
    await office.goto(`${rest.url}/app/people`);
    await office
      .getByText("Bea became an owner later, but Sam has no last day")
      .waitFor();
    await look(office, "sale-questions");
    await button(office, "Both are owners").click();
    await office.getByText("may have changed hands").waitFor({ state: "detached" });
  });

  it("a manager sees what ends before removing a caretaker who is a deputy, and before taking a resident's access away", async () => {
    const post = async (path, body, who = manager) =>
      (await rest.as(who).post(path, body)).body;
    const flat = await post(`${building}/units`, { name: "R 1" });
    const rita = await rest.newPerson(admin, "Rita");
    const { code } = await post(`/units/${flat.id}/codes`, {});
    const { id } = await post("/residencies", { code }, rita);
    await post(`/units/${flat.id}/contacts`, {
      name: "Paul Partner",
      relation: "family",
    });
    await rest.settled();
    const resource = await post(`${building}/resources`, {
      name: "Workshop",
      kind: "room",
      unit: "hour",
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }],
    });
    const day = new Date(Date.now() + 5 * DAY_MS).toISOString().slice(0, 10);
    const hour = { resourceId: resource.id, from: `${day}T10:00`, to: `${day}T11:00` };
    await post("/bookings", hour, rita);
    await rest.as(manager).call("PUT", `${building}/staff/${rita.id}`, { role: "staff" });
    const term = { userId: rita.id, buildingIds: [buildingId], to: `${day}T12:00:00Z` };
    await post("/deputies", term);
    for (const [title, visitAt] of [["Lamp"], ["Door", `${day}T09:00:00Z`]]) {
      const report = { unitId: flat.id, category: "other", title, description: title };
      const path = `/tickets/${(await post("/tickets", report)).id}`;
      await rest.settled();
      await post(`${path}/assign`, { assigneeId: rita.id });
      if (visitAt) await rest.ok(200, rest.as(manager).patch(path, { visitAt }));
    }

    const office = await logIn(manager, "/app/people/staff", { viewport: DESK });
    const dialog = office.getByRole("dialog");
    await button(row(office, "Caretaker").filter({ hasText: "Rita" }), "Remove").click();
    await dialog.getByText("Times as deputy: 1").waitFor();
    await dialog.getByText("This stays").waitFor();
    expect(await dialog.locator("a[href*='/tickets/']").allTextContents()).toEqual([
      expect.stringMatching(`^#\\d+ · ${flat.name} · Door \\(`),
      expect.stringMatching(`^#\\d+ · ${flat.name} · Lamp$`),
    ]);
    await look(office, "remove-deputy-caretaker");
    await button(dialog, "Remove").click();
    await office.getByText("Name a deputy before you go").waitFor();

    await post("/deputies", term);
    await office.setViewportSize({ width: 390, height: 664 });
    await office.goto(`${rest.url}/app/people/${buildingId}/${flat.id}`);
    await button(office, "Remove the flat").click();
    await dialog.getByText("Bookings: 1").waitFor();
    await dialog.locator("[name=lastDay]").fill(day);
    await dialog.getByText("Bookings: 1").waitFor({ state: "detached" });

    await office.goto(`${rest.url}/app/residencies/${id}`);
    await button(office, "Record a move-out").click();
    await dialog.getByLabel("No, stays a deputy").waitFor();
    await look(office, "move-out-deputy");
    await button(dialog, "Close").click();
    await button(office, "Take access away").click();
    await dialog.getByLabel("Reason").fill("Not in the lease.");
    await dialog.getByText("Bookings: 1").waitFor();
    await dialog.getByRole("group", { name: "Paul Partner" }).getByLabel("Yes").check();
    await look(office, "take-access-away");
    await button(dialog, "Take access away").click();
    await office.getByText("Access taken away").waitFor();
    expect((await findFlats("R 1"))[0].people).toEqual([]);
    const file = "unit;name;relation\nR 1;Paul Partner;family";
    const { body } = await rest
      .as(manager)
      .call("POST", `${building}/import`, file, { "content-type": "text/csv" });
    expect(body.leftOut).toMatchObject([{ code: "PERSON_LEFT" }]);
  });

  it("a user whose request to join a flat is rejected sees the reason", async () => {
    const rolf = await rest.newPerson(admin, "Rolf");
    const { id } = (await rest.ok(201, rest.as(rolf).post("/residencies", { unitId })))
      .body;
    const office = await logIn(manager, `/app/residencies/${id}`, { viewport: DESK });
    await button(office, "Reject").click();
    await office.getByLabel("Reason").fill("Not in the lease.");
    await button(office, "Reject").click();
    await office.getByText("Rejected").waitFor();
    const page = await logIn(rolf, `/app/residencies/${id}`);
    await page.getByText("Not in the lease.").waitFor();
    await look(page, "claim-rejected");
  });

  it("a user on a flat's contact list accepts the offer to join it, and sees the management's contact details", async () => {
    const office = await logIn(manager, `/app${building}`, { viewport: DESK });
    await office.waitForURL("**/buildings");
    await button(office, "Edit").click();
    await office.getByLabel("Management").fill("Rose & Co, +49 30 901820");
    await button(office, "Save").click();
    await office.getByText("Rose & Co").waitFor();
    await look(office, "building");

    const otto = await rest.newPerson(admin, "Otto");
    await rest.ok(
      201,
      rest.as(manager).post(`/units/${unitId}/contacts`, { email: otto.email }),
    );
    const page = await logIn(otto, "/app/claim");
    await button(page, "This is my flat").click();
    await button(page, "Go to your building").click();
    await page.getByRole("banner").getByText("Lime").waitFor();
    await page.goto(`${rest.url}/app${building}`);
    await page.getByText("Rose & Co").waitFor();
    expect(await button(page, "Edit").count()).toBe(0);
  });

  it("a caretaker is invited, accepts, is listed, and is removed", async () => {
    const office = await logIn(manager, "/app/people/staff", { viewport: DESK });
    await button(office, "Invite a caretaker").click();
    await office.getByLabel("E-mail").fill("carl@example.com");
    await office.keyboard.press("Enter");
    await button(row(office, "carl@example.com"), "Withdraw").waitFor();
    await look(office, "staff");
    const carl = await open(await waitForInvitation("carl@example.com"));
    await carl.getByLabel("Your name").fill("Carl");
    await carl.getByLabel("New password").fill("a long password for the work");
    await carl.keyboard.press("Enter");
    await carl.getByRole("banner").getByText("Lime").waitFor();
    await office.reload();
    await inDialog(row(office, "Caretaker · carl@"), "Remove");
    await row(office, "carl@").waitFor({ state: "detached" });
  });

  it("a manager imports a workbook with 500 flats in German, and exports and filters the list", async () => {
    const oak = await rest.newBuilding(admin, "Oak");
    await rest.ok(200, rest.as(oak.manager).patch("/users/me", { locale: "de" }));
    const flats = Array.from({ length: 500 }, (_, n) => [
      `W ${n + 1}`,
      `Person ${n + 1}`,
    ]);
    const file = workbook(
      { name: "Alt", rows: [["Wohnung"], ["X 1"]] },
      { name: "Neu", rows: [["Wohnung", "Name"], ...flats] },
    );
    const office = await logIn(oak.manager, "/app/people/import", { viewport: DESK });
    await office.getByRole("heading", { name: "Liste importieren" }).waitFor();
    await upload(office, "Liste.xlsx", file);
    await office.getByLabel("Blatt").selectOption("Neu");
    await button(office, "Erneut prüfen").click();
    await office.getByText("500 neu").first().waitFor();
    await look(office, "import-de");
    await button(office, "Importieren").click();
    await office.getByText("Die ersten 50 von 501").waitFor();
    expect((await download(office, "Exportieren")).trim().split("\n")).toHaveLength(502);
    await office.getByRole("main").getByRole("searchbox").pressSequentially("Person 499");
    await link(office, "W 499").waitFor();
    await look(office, "people-de");
  });
});

/** Tests the administration of buildings, flats and people in the portal. */
import { expect, it } from "@jest/globals";
import { generate } from "otplib";
import type { Body, Person } from "#harness/product";
import { recordSelfCheck } from "../../../services/ops/self-check.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";
import {
  button,
  download,
  fill,
  inDialog,
  link,
  openMenuEntry,
  row,
  sees,
  submitDialog,
} from "../../support/fixtures/portal-steps.ts";
import { newStaff } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, world, clock, admin, manager, buildingId, unitId, logIn } =
  await setUpPortal();
const building = `/buildings/${buildingId}`;
const get = async (path: string, as = admin): Promise<Body> =>
  (await rest.ok(200, rest.as(as).get(path))).body;
const post = async (path: string, body: object, status = 201): Promise<Body> =>
  (await rest.ok(status, rest.as(manager).post(path, body))).body;
const open = (person: Person, path: string) =>
  logIn(person, `/app${path}`, { viewport: { width: 1440, height: 900 } });

/** Sets up 3 flats in staircase A and 21 in staircase B. Each flat is charged €10 for each point of its share. */
const { olga, carl } = await setUp(async () => {
  const rows = Array.from({ length: 24 }, (_, index) => ({
    unit: index < 3 ? `A${index + 1}` : `B${index - 2}`,
    floor: index % 5,
    share: index + 1,
    name: `Owner ${index + 1}`,
    relation: "owner",
  }));
  await post(`${building}/import`, { rows }, 200);
  await rest.ok(200, rest.as(manager).patch(`${building}/billing`, { currency: "EUR" }));
  const month = Temporal.Now.plainDateISO().toPlainYearMonth().toString();
  const plan = await post(`${building}/charge-plans`, {
    name: "House fee",
    basis: "share",
    amount: 300_000,
    interval: "month",
    from: `${month}-01`,
  });
  const run = await post(`/charge-plans/${plan.id}/runs`, { period: month });
  await rest.settled();
  await post(`/charge-runs/${run.id}/issue`, {}, 200);
  await post("/tickets", {
    unitId,
    category: "heating",
    title: "Cold radiator",
    description: "In the hall.",
  });
  const olga = await rest.newPerson(admin, "Olga");
  await rest.moveIn(olga, manager, unitId);
  const carl = await newStaff(rest, admin, "Carl", buildingId);
  await rest.settled();
  return { olga, carl };
});

describeInChromium("a manager's office tasks", () => {
  it("the flat list shows 18 rows without scrolling, and flats can be sorted, exported and edited", async () => {
    const page = await open(manager, "/people");
    const eighteenth = await page.locator("tbody tr").nth(17).boundingBox();
    await look(page, "office-flats");
    expect(eighteenth.y + eighteenth.height).toBeLessThan(900);
    await page.locator("tfoot").getByText("€3,000.00").last().waitFor();
    await button(page, "Balance").click();
    await button(page, "Balance").click();
    await page.locator("tbody tr").first().getByText("B21").waitFor();
    await row(page, "B21").getByRole("checkbox").check();
    const [, ...exported] = (await download(page, "Export")).trim().split("\n");
    expect(exported).toEqual([expect.stringMatching(/B21.*Owner 24.*240/)]);
    await button(page, "Enter areas (m²)").click();
    await look(page, "office-enter-areas");
    await submitDialog(page, { B21: "48,25" });
    await row(page, "B21").getByText("48.25").waitFor();
    await page.getByLabel("Show").selectOption("Nobody has joined");
    await row(page, "Olga").waitFor({ state: "detached" });
    await page.getByLabel("Show").selectOption("All flats");

    await link(page, /^A1$/).click();
    await inDialog(page, "Edit the flat", { Share: "55", Area: "72.5" });
    for (const text of ["72.5", /^55$/, "€10.00 to pay", "Cold radiator", "House fee"])
      await sees(page, text);
    await look(page, "office-flat");
    expect((await get(`${building}/fee-units`)).items).toContainEqual(
      expect.objectContaining({ unitId, area: 7250, share: null }),
    );
  });

  it("a manager removes a flat after seeing who is affected, and restores it", async () => {
    const page = await open(manager, "/people");
    await link(page, /^B2$/).click();
    await button(page, "Remove the flat").click();
    await sees(page, "People taken off the list");
    await look(page, "office-remove-flat");
    await submitDialog(page);
    await link(page, "Back").click();
    await link(page, "Removed flats").click();
    await sees(page, "Removed on");
    await look(page, "office-removed");
    await link(page, /^B2$/).click();
    await inDialog(page, "Restore");
    await sees(page, "Edit the flat");
    await sees(page, "Owner 5");
  });

  it("the overview shows a large amount on one line, on a phone and on a desktop", async () => {
    const lines = [{ text: "New roof", unitPrice: 88_000_000 }];
    const { id } = await post("/invoices", { buildingId, payerId: olga.id, lines });
    await post(`/invoices/${id}/issue`, {}, 200);
    const page = await open(manager, "/overview");
    const amount = page.locator(".tiles").getByText("€883,000.00").first();
    for (const width of [360, 1300]) {
      await page.setViewportSize({ width, height: 900 });
      expect((await amount.boundingBox()).height).toBeLessThan(40);
    }
    await look(page, "office-overview");
  });

  it("a manager adds, renames and removes common areas", async () => {
    const page = await open(manager, "/buildings");
    await inDialog(page, "Add the usual areas");
    await inDialog(page, "Add an area", { Name: "Sauna" });
    await inDialog(row(page, "Basement"), "Rename", { Name: "Cellar" });
    await button(row(page, "Lift"), "Remove").click();
    await sees(page, "Restore");
    await look(page, "office-areas");
    const { items } = await get(`${building}/common-areas`, olga);
    expect(
      items.flatMap(({ name, retired }: Body) => (retired ? [] : name)).sort(),
    ).toEqual([
      "Cellar",
      "Entrance",
      "Roof and facade",
      "Sauna",
      "Staircase",
      "Yard and bins",
    ]);
  });

  it("a manager sends an announcement to the flats of one staircase, and sees who is reached and who is not", async () => {
    const page = await open(manager, "/posts/announce");
    await sees(page, "Not reached: 24");
    await fill(page.getByRole("main"), {
      Title: "Wet paint",
      Text: "Mind the banister.",
    });
    await page.getByLabel("Only for one staircase").check();
    await button(page, "Publish").click();
    await sees(page, "Choose at least one flat.");
    await button(page, "All in A").click();
    await sees(page, "reaches 1 resident. Not reached: 3");
    await look(page, "office-announce");
    await button(page, "Publish").click();
    await sees(page, "For 3 flats");
    await clock.advance(20_000);
    await rest.settled();
    await link(page, "Whom it has reached").click();
    await row(page, "Olga").getByText("Portal: sent").waitFor();
    await row(page, "Owner 2").getByText("Not reached").waitFor();
    await look(page, "office-reach");
    expect((await get("/posts", carl)).items).toMatchObject([{ title: "Wet paint" }]);
  });

  it("a manager names a deputy for at most 100 days, and ends the period early", async () => {
    const page = await open(manager, "/people/staff");
    const inDays = (days: number) => Temporal.Now.plainDateISO().add({ days }).toString();
    await button(page, "Name a deputy").click();
    await fill(page.getByRole("dialog"), { Deputy: carl.id, "Last day": inDays(200) });
    await button(page, "Save").click();
    await sees(page, "at most 100 days");
    await look(page, "office-deputy");
    await submitDialog(page, { "Last day": inDays(14) });
    await sees(page, "Caretaker · Deputy");
    await inDialog(page, "End");
    expect((await get(`/users/${carl.id}`)).roles).toEqual([
      { role: "staff", buildingId },
    ]);
  });
});

describeInChromium("an administrator's tasks", () => {
  it("an administrator finds a user, and resets their second factor", async () => {
    const { email, password } = olga;
    const factor = "/users/me/second-factor";
    const { secret } = (await rest.as(olga).post(factor, { currentPassword: password }))
      .body;
    const code = await generate({ secret, epoch: Math.floor(clock().getTime() / 1000) });
    await rest.ok(200, rest.as(olga).post(`${factor}/confirm`, { code }));
    await rest.ok(401, rest.post("/auth/login", { email, password }));
    const page = await open(admin, "/");
    await openMenuEntry(page, "Users");
    await link(page, "Carl").waitFor();
    await look(page, "office-users");
    await page.getByLabel("Name or e-mail").fill("OLG");
    await button(page, "Find").click();
    await link(page, "Carl").waitFor({ state: "detached" });
    await link(page, "Olga").click();
    await inDialog(page, "Reset the second factor");
    await rest.ok(200, rest.post("/auth/login", { email, password }));
  });

  it("an administrator appoints managers, and removes them while handing their work to a successor", async () => {
    const page = await open(admin, "/admin/users");
    for (const name of ["Olga", "Carl"]) {
      await openMenuEntry(page, "Users");
      await link(page, name).click();
      await inDialog(page, "Give a role");
    }
    await look(page, "office-user");
    await link(page, "Lime").click();
    await inDialog(row(page, olga.email), "Remove");
    await button(row(page, manager.email), "Remove").click();
    await look(page, "office-hand-over");
    await submitDialog(page, { "Who takes over": "Carl" });
    await row(page, manager.email).waitFor({ state: "detached" });
    expect((await get(`${building}/staff`)).items).toMatchObject([{ userId: carl.id }]);
    expect(await get(building)).toMatchObject({ managerId: carl.id });
  });

  it("an administrator adds a building, corrects its time zone, and removes and restores it", async () => {
    const page = await open(admin, "/admin/buildings");
    await link(page, "Add a building").click();
    await sees(page, "Create the building");
    await fill(page.getByRole("main"), { Name: "Oak", Address: "2 Oak Street" });
    await button(page, "Create the building").click();
    await link(page, "I manage it myself").click();
    await sees(page, "2 of 6 steps");
    await link(page, "Building").click();
    await button(page, "Correct the time zone").click();
    await page.locator("[name=timeZone]").selectOption("Europe/Lisbon");
    await sees(page, "keep their time");
    await look(page, "office-zone");
    await submitDialog(page);
    await inDialog(page, "Remove the building");
    await sees(page, "Restore");
    await look(page, "office-buildings");
    await inDialog(row(page, "Oak"), "Restore");
    await page.getByRole("heading", { name: "Import a list" }).waitFor();
    await openMenuEntry(page, "All buildings");
    await row(page, "Oak").getByText("Europe/Lisbon").waitFor();
  });

  it("server faults are shown in a banner to an administrator, but not to a manager", async () => {
    const at = clock();
    await recordSelfCheck(world.client.db(`${world.env.DB_PREFIX}_ops`), {
      at,
      faults: [
        { code: "disk_low", subject: "/srv/residents/.data", amount: 0.8, since: at },
        { code: "backup_failed", subject: "", detail: "No room <b>here</b>", since: at },
      ],
    });
    const page = await open(admin, "/admin/users");
    await sees(page, "The server reports 2 faults.");
    await look(page, "office-server-notice");
    await link(page, "Show").click();
    await sees(page, "0.8 GB are left");
    await sees(page, "No room <b>here</b>");
    await look(page, "office-server");
    const other = await open(await rest.login(carl.email, carl.password), "/people");
    await sees(other, "A1");
    expect(await other.getByText("The server reports").count()).toBe(0);
  });

  it("the management views fit the screen in German", async () => {
    await rest.ok(200, rest.as(admin).patch("/users/me", { locale: "de" }));
    const page = await open(admin, "/");
    for (const [name, path, text] of [
      ["buildings", "/admin/buildings", "Gebäude hinzufügen"],
      ["new", "/admin/buildings/new", "Treppenhaus"],
      ["user", `/admin/users/${carl.id}`, "Rollen"],
      ["setup", "/setup", "Bankkonto eintragen"],
      ["flats", "/people", "Saldo"],
      ["flat", `/people/${buildingId}/${unitId}`, "Zahler"],
      ["staff", "/people/staff", "Vertretungen"],
      ["areas", "/buildings", "Gemeinschaftsbereiche"],
      ["announce", "/posts/announce", "Nicht erreicht"],
      ["users", "/admin/users", "Bewohner"],
      ["server", "/admin/server", "Datensicherung ist fehlgeschlagen"],
      ["reach", `/posts/${(await get("/posts")).items[0].id}/reach`, "Zustellung"],
    ]) {
      await page.goto(`${rest.url}/app/b/${buildingId}${path}`);
      await sees(page, text);
      await look(page, `office-de-${name}`);
    }
  }, 120_000);
});

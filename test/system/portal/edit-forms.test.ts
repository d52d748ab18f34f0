/** Empties the optional fields of every form that edits a record, and checks that forms show no developer's text. */
import { expect, it } from "@jest/globals";
import { allServices, PNG } from "#harness/product";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { DESK, openBrowser } from "../../support/fixtures/portal.ts";
import { button, sees } from "../../support/fixtures/portal-steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, market, buildingId, manager, olga, bob, pat, listing } =
  await setUpMarketplace(allServices);
const { logIn } = await setUp((defer) => openBrowser(defer, rest.url));

const building = `/buildings/${buildingId}`;
const office = rest.as(manager);
const create = async (path, body) => (await market.ok(201, office.post(path, body))).id;
const YEAR = new Date().getUTCFullYear();
const IBAN = "DE89370400440532013000";

await market.ok(
  200,
  office.patch(`${building}/billing`, {
    ownerName: "Lime",
    country: "DE",
    currency: "EUR",
  }),
);
const unitId = await create(`${building}/units`, { name: "B 7" });
const emptyUnitId = await create(`${building}/units`, { name: "B 8" });
await create(`/units/${unitId}/contacts`, { name: "Nora", relation: "tenant" });
const [residency] = (await rest.as(olga).get("/residencies")).body.items;
const roomId = await create(`${building}/resources`, {
  name: "Sauna",
  kind: "room",
  unit: "hour",
  openingHours: [{ days: [1], from: "08:00", to: "20:00" }],
});
const incidentId = await create(`${building}/incidents`, { title: "Lift", text: "Off." });
const accountId = await create(`${building}/payer-accounts`, {
  name: "Bakery",
  address: "1 Elm Street",
});
const planId = await create(`${building}/charge-plans`, {
  name: "House fee",
  basis: "unit",
  amount: 10_000,
  interval: "month",
  from: `${YEAR}-01-01`,
});
const { id: documentId } = await market.ok(
  201,
  office.call("POST", `${building}/documents?title=Rules&kind=other&name=a.png`, PNG),
);

/** Each form's user, address, the button that opens it, and values for its optional fields, by their names. */
const FORMS = {
  profile: [olga, "/settings", undefined, { phone: "+4930901820" }],
  notifications: [
    olga,
    "/settings/notifications",
    undefined,
    { from: "22:00", to: "07:00" },
  ],
  building: [manager, "/buildings", "Edit", { contact: "Call Carl" }],
  hours: [manager, "/buildings", "Change the hours", { country: "DE", region: "BY" }],
  flat: [
    manager,
    `/people/${buildingId}/${emptyUnitId}`,
    "Edit the flat",
    {
      floor: "2",
      staircase: "B",
      share: "50",
      area: "60",
      firstDay: "2020-01-01",
    },
  ],
  contact: [
    manager,
    `/people/${buildingId}/${unitId}`,
    "Edit",
    { email: "nora@example.com", phone: "+4930901821", from: "2020-01-01" },
  ],
  residency: [manager, `/residencies/${residency.id}`, "Edit", { from: "2020-01-01" }],
  document: [manager, `/documents/${documentId}`, "Edit", { description: "Of 2020" }],
  incident: [
    manager,
    `/incidents/${incidentId}`,
    "Edit",
    { end: `${YEAR + 1}-06-01T12:00` },
  ],
  room: [
    manager,
    `/rooms/${roomId}/edit`,
    undefined,
    { description: "Code 1234", quota: "2" },
  ],
  billing: [
    manager,
    "/money/settings",
    undefined,
    { ownerAddress: "1 Elm Street", taxId: "DE123456789", iban: IBAN },
  ],
  plan: [
    manager,
    `/money/plans/${planId}`,
    "Change the plan",
    { to: `${YEAR + 1}-12-31` },
  ],
  payer: [
    manager,
    `/money/payers/${accountId}`,
    "Address and IBAN",
    { email: "bakery@example.com", ibans: "DE02120300000000202051" },
  ],
  provider: [
    pat,
    "/provider/edit",
    undefined,
    {
      description: "Since 2009",
      email: "office@example.com",
      phone: "+4930901822",
      taxId: "DE987654321",
    },
  ],
  service: [pat, `/services/${listing.id}/edit`, undefined, { area: "Berlin" }],
};

describeInChromium("forms that edit a record", () => {
  it.each(Object.keys(FORMS))(
    "the %s form can empty its optional fields",
    async (form) => {
      const [person, path, opener, values] = FORMS[form];
      const page = await logIn(person, `/app${path}`, { viewport: DESK });
      const names = Object.keys(values);
      const field = (name) => page.locator(`main [name=${name}]`);
      async function saveAndReopen(getValue) {
        for (const name of names)
          if (name === "country") await field(name).selectOption(getValue(name));
          else await field(name).fill(getValue(name));
        await Promise.all([
          page.waitForResponse((response) => /^P[AU]/.test(response.request().method())),
          field(names[0]).evaluate((input) => input.form.requestSubmit()),
        ]);
        await page
          .locator("[type=submit][aria-disabled=true]")
          .waitFor({ state: "detached" });
        expect(await page.locator("form .alert-danger").allTextContents()).toEqual([]);
        await rest.settled();
        await page.goto(`${rest.url}/app${path}`);
        if (opener) await button(page, opener).click();
        return Promise.all(names.map((name) => field(name).inputValue()));
      }
      if (opener) await button(page, opener).click();
      expect(await saveAndReopen((name) => values[name])).not.toContain("");
      expect(await saveAndReopen(() => "")).toEqual(names.map(() => ""));
    },
  );

  it.each([
    ["en", "Please fill in this field.", "Please check your input."],
    ["de", "Bitte füllen Sie dieses Feld aus.", "Bitte prüfen Sie Ihre Eingaben."],
  ])(
    "in the language %s, a blank or rejected title is explained without the API's text",
    async (locale, missing, rejected) => {
      await market.ok(200, rest.as(bob).patch("/users/me", { locale }));
      const page = await logIn(bob, "/app/tickets/new");
      const title = page.locator("[name=title]");
      await title.fill("   ");
      await title.press("Enter");
      await sees(page, missing);
      expect(await page.locator("[aria-invalid=true]").count()).toBe(1);
      await title.fill("A tap\u202e");
      await title.press("Enter");
      expect(await page.locator("form .alert-danger").textContent()).toBe(rejected);
    },
  );
});

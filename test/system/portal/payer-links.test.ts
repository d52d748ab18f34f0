/** Tests how a manager links users to payer accounts, and merges split accounts, in the portal. */
import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, broker, admin, manager, buildingId, unitId, logIn } = await setUpPortal();

const office = rest.as(manager);
const building = `/buildings/${buildingId}`;
const post = async (path, body) => (await rest.ok(201, office.post(path, body))).body;

describeInChromium("a tenant with the same name as the owner", () => {
  it("the tenant can see the owner's payer account only if a manager links them to it, and the link can be undone", async () => {
    await rest.ok(200, office.patch(`${building}/billing`, { currency: "EUR" }));
    await post(`/units/${unitId}/contacts`, { name: "Nora", relation: "owner" });
    const { id } = await post(`${building}/payer-accounts`, { name: "Nora", unitId });
    const tenant = await rest.newPerson(admin, "Nora");
    await rest.moveIn(tenant, manager, unitId);
    const access = async () =>
      (await rest.as(tenant).get(`/payer-accounts/${id}`)).status;
    expect(await access()).toBe(404);
    const key = await post("/invoices", {
      buildingId,
      payerId: tenant.id,
      lines: [{ text: "Lost key", unitPrice: 8_000 }],
    });
    await rest.ok(200, office.post(`/invoices/${key.id}/issue`));

    const page = await logIn(manager, "/app/money");
    const press = (name) => page.getByRole("button", { name }).last().click();
    await page.getByRole("link", { name: "Logins to check" }).click();
    await page.getByText("No access yet").waitFor();
    await look(page, "payer-links");
    await press("Somebody else");
    await page.getByText("No access yet").waitFor({ state: "detached" });

    await page.goto(`${page.url()}/${id}`);
    await press("Link to a login");
    await page.getByRole("dialog").getByRole("combobox").selectOption(tenant.id);
    await press("Link to a login");
    await press("Undo the link");
    expect(await access()).toBe(200);
    expect(await page.getByRole("checkbox", { name: "Lost key" }).isChecked()).toBe(true);
    await look(page, "payer-unlink");
    await press("Undo the link");
    await page.getByRole("button", { name: "Link to a login" }).waitFor();
    expect(await access()).toBe(404);
    expect((await rest.as(tenant).get(`/invoices/${key.id}`)).status).toBe(200);

    await rest.settled();
    const { items } = (await office.get(`${building}/audit`)).body;
    expect(items.slice(0, 3)).toMatchObject(
      ["unlinked", "linked", "unlinked"].map((step) => ({
        action: `payer_account.${step}`,
        actorId: manager.id,
      })),
    );
  });
});

describeInChromium("a payer account that was split by a name correction", () => {
  it("a manager merges the two payer accounts, and then corrects one month's invoice to the changed fee", async () => {
    await rest.ok(200, office.patch(`${building}/billing`, { currency: "EUR" }));
    const flat = await post(`${building}/units`, { name: "A2" });
    const anna = { name: "Anna Meier", relation: "tenant" };
    const { id } = await post(`/units/${flat.id}/contacts`, anna);
    const fee = { name: "Rent", basis: "unit", amount: 25_000, interval: "month" };
    const plan = await post(`${building}/charge-plans`, {
      ...fee,
      payer: "tenant",
      from: "2025-01-01",
    });
    const run = await post(`/charge-plans/${plan.id}/runs`, { period: "2025-03" });
    await rest.ok(200, office.post(`/charge-runs/${run.id}/issue`));
    await rest.settled();
    // Changes the name without the contact record ids, as release 1.2.0 would have stored it.
    const { database } = broker.backbone;
    await database("residency")
      .collection("contacts")
      .updateOne({ id }, { $set: { name: "Anna Mayer" } });
    for (const name of ["invoices", "payer_accounts"])
      await database("billing")
        .collection(name)
        .updateMany({}, { $unset: { recordId: "", recordIds: "" } });

    const page = await logIn(manager, "/app/money/fees");
    const confirm = async (name) => {
      await page.getByRole("button", { name }).click();
      await page.getByRole("dialog").getByRole("button", { name }).click();
    };
    await page.getByText("Instead: Anna Mayer").waitFor();
    await look(page, "split-corrections");
    await page.getByRole("link", { name: "may belong together" }).click();
    await page.getByText("A2 is now charged to Anna Mayer").waitFor();
    await look(page, "split-accounts");
    await confirm("Merge the accounts");
    await page.getByText("One payer with two accounts?").waitFor({ state: "detached" });
    expect((await office.get(`${building}/fee-corrections`)).body.corrections).toEqual(
      [],
    );

    await rest.ok(200, office.patch(`/charge-plans/${plan.id}`, { amount: 20_000 }));
    await page.goto(new URL(`/app/money/runs/${run.id}`, page.url()).href);
    await page.getByText("Instead: Anna Mayer").waitFor();
    await look(page, "run-corrections");
    await confirm("Correct these");
    await page.getByText("Corrected.").waitFor();
    expect(
      (await office.get(`${building}/payer-accounts?q=Anna`)).body.items,
    ).toMatchObject([{ name: "Anna Mayer", balances: [{ balance: 20_000 }] }]);
  });
});

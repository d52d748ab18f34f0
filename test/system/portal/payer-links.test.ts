import { expect, it } from "@jest/globals";
import { describeInChromium } from "../../support/fixtures/pages.ts";
import { look, setUpPortal } from "../../support/fixtures/portal.ts";

const { rest, admin, manager, buildingId, unitId, logIn } = await setUpPortal();

const office = rest.as(manager);
const building = `/buildings/${buildingId}`;
const post = async (path, body) => (await rest.ok(201, office.post(path, body))).body;

describeInChromium("a tenant with the owner's name", () => {
  it("gets her account only from a manager, who can undo that", async () => {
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

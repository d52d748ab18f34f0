/** Tests that managers see the changed e-mail address of a resident who has joined from the contact list. */
import { expect, it } from "@jest/globals";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin, manager, buildingId, unitId } = await setUp((defer) =>
  openHouse(defer),
);
const office = rest.as(manager);
const building = `/buildings/${buildingId}`;
const exportList = async (): Promise<string> => {
  const headers = { authorization: `Bearer ${manager.token}` };
  return (await fetch(`${rest.url}/api/v1${building}/people.csv`, { headers })).text();
};

const nick = await rest.newPerson(admin, "Nick");
const { body: contact } = await rest.ok(
  201,
  office.post(`/units/${unitId}/contacts`, { name: "Nick Ash", email: nick.email }),
);
await rest.ok(201, rest.as(nick).post("/residencies", { unitId }));
const oldList = await exportList();
const email = "n.ash@example.org";
await rest.ok(202, rest.as(admin).post(`/users/${nick.id}/email`, { email }));
await rest.settled();
const { body: pending } = await rest.as(nick).get("/users/me");
const [mail] = (await rest.as(admin).get(`/ops/deliveries?to=${email}`)).body.items;
await rest.ok(
  200,
  rest.post("/auth/confirm-email", { token: /#token=(\S+)/.exec(mail.text)[1] }),
);
await rest.settled();

it("the account shows a change of address only while it is pending", async () => {
  expect(pending.pendingEmailChange).toMatchObject({ email, confirmed: ["old"] });
  expect((await rest.as(nick).get("/users/me")).body).not.toHaveProperty(
    "pendingEmailChange",
  );
});

it("every list and export has the new address, and not the old one", async () => {
  const responses = await Promise.all([
    ...[
      `${building}/people`,
      `${building}/contacts?q=example.org`,
      `/contacts/${contact.id}`,
    ].map((path) => office.get(path)),
    rest
      .as(nick)
      .get("/users/me/export")
      .then(({ body }) => ({ body: body.services.residency })),
  ]);
  for (const text of [
    ...responses.map(({ body }) => JSON.stringify(body)),
    await exportList(),
  ]) {
    expect(text).toContain(email);
    expect(text).not.toContain(nick.email);
  }
});

it("importing a list with the old or the new address adds nobody", async () => {
  for (const list of [oldList, await exportList()]) {
    const headers = {
      authorization: `Bearer ${manager.token}`,
      "content-type": "text/csv",
    };
    const response = await fetch(`${rest.url}/api/v1${building}/import`, {
      method: "POST",
      headers,
      body: list,
    });
    expect((await response.json()).people).toEqual({
      added: 0,
      changed: 0,
      unchanged: 1,
    });
  }
});

/** Tests the manager's list of a building's units with their residents and contacts. */
import { describe, expect, it } from "@jest/globals";
import type { Body } from "#harness/product";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, manager, building } = await setUp(async (defer) => {
  const { rest, admin, home } = await openHouse(defer, {}, { services: [] });
  const manager = rest.as(home.manager);
  const building = `/buildings/${home.buildingId}`;
  await rest.moveIn(await rest.newPerson(admin, "Zoe"), home.manager, home.unitId);
  const rows = [
    { unit: "W 10", name: "Jürgen Roth", email: "roth@example.com" },
    { unit: "W 2", name: "Ann Lee" },
    { unit: "W 3", name: "Bob Gone", email: "gone@example.com" },
    { unit: "W 1" },
  ];
  await rest.ok(200, manager.post(`${building}/import`, { rows }));
  const [{ id }] = (await manager.get(`${building}/contacts?q=gone`)).body.items;
  await rest.ok(200, manager.patch(`/contacts/${id}`, { to: "2020-01-31" }));
  return { rest, manager, building };
});

const listPeople = async (query = ""): Promise<Body> =>
  (await rest.ok(200, manager.get(`${building}/people?${query}`))).body;
const toUnitNames = ({ items }: Body): string[] =>
  items.map(({ unitName }: Body) => unitName);

describe("list of units with their people", () => {
  it("sorts units by natural number order, with pagination", async () => {
    const first = await listPeople("limit=3");
    expect(toUnitNames(first)).toEqual(["A1", "W 1", "W 2"]);
    const second = await listPeople(`limit=3&cursor=${first.nextCursor}`);
    expect([toUnitNames(second), second.nextCursor]).toEqual([["W 3", "W 10"], null]);
    await rest.ok(422, manager.get(`${building}/people?cursor=abc`));
  });

  it.each([
    ["w1", ["W 1", "W 10"]],
    ["JÜRGEN", ["W 10"]],
    ["roth@", ["W 10"]],
    ["zoe", ["A1"]],
  ])(
    "the search for %s finds the units with a matching unit name, person or e-mail address",
    async (q, names) => {
      expect(toUnitNames(await listPeople(`q=${encodeURIComponent(q)}`))).toEqual(names);
    },
  );

  it("shows each person's invitation status with totals, and a bulk invitation skips people who moved out", async () => {
    const totals = {
      units: 5,
      claims: 0,
      joined: 1,
      invited: 0,
      toInvite: 1,
      withoutEmail: 1,
    };
    expect((await listPeople()).totals).toEqual(totals);
    const { body } = await rest.ok(200, manager.post(`${building}/invitations`, {}));
    expect(body).toEqual({ invited: 1, left: 0 });
    const after = await listPeople();
    expect(after.totals).toEqual({ ...totals, invited: 1, toInvite: 0 });
    expect(
      after.items.map(({ people }: Body) => people.map(({ status }: Body) => status)),
    ).toEqual([["joined"], [], ["listed"], ["left"], ["invited"]]);
  });
});

/** House fees are charged automatically on the first morning of each period, or the manager is told why not. */
import { expect, it } from "@jest/globals";
import { DateTime } from "luxon";
import { testClock } from "../../proof/world/clock.ts";
import {
  type Body,
  createProductWorld,
  type Rest,
  startProduct,
} from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const utc = DateTime.utc();
/** The tests travel to noon, when the building's morning is over. */
const FIRST = utc.startOf("month").plus({ months: 1, hours: 12 });

const clock = testClock();

const { rest, home } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const { rest } = await startProduct(world, { clock });
  const admin = await rest.admin();
  const home = await rest.newBuilding(admin, "Lime");
  await rest.moveIn(await rest.newPerson(admin, "Ann"), home.manager, home.unitId);
  const bills = async () =>
    (
      await rest
        .as(home.manager)
        .patch(`/buildings/${home.buildingId}/billing`, { currency: "EUR" })
    ).status === 200;
  await waitFor(bills, { message: "the billing settings" });
  return { rest, home };
});

const manager = (): Rest => rest.as(home.manager);
async function travelTo(time: DateTime): Promise<void> {
  await clock.setAhead(time.toMillis() - Date.now());
  Object.assign(
    home.manager,
    await rest.login(home.manager.email, home.manager.password),
  );
}
const newPlan = async (name: string, more: object): Promise<Body> => {
  const plan = { name, basis: "unit", amount: 25_000, interval: "month" };
  const rules = { from: "2026-01-01", payer: "tenant", ...more };
  const path = `/buildings/${home.buildingId}/charge-plans`;
  return (await rest.ok(201, manager().post(path, { ...plan, ...rules }))).body;
};
const runsOf = async (planId: string): Promise<Body[]> =>
  (await manager().get(`/buildings/${home.buildingId}/charge-runs`)).body.items.filter(
    (run: Body) => run.planId === planId,
  );
const titles = async (of: string): Promise<string[]> =>
  (await manager().get("/notifications?limit=100")).body.items
    .map(({ title }: Body) => title)
    .filter((title: string) => title.startsWith(of));
const told = (of: string, title: string) =>
  waitFor(async () => (await titles(of)).includes(title), { message: title });

it("charges what its manager wants charged, and tells once what stands in the way", async () => {
  const water = await newPlan("Water", { automatic: "issue" });
  const heat = await newPlan("Heat", { automatic: "draft" });
  const lift = await newPlan("Lift", { automatic: "draft", basis: "share" });
  const garden = await newPlan("Garden", { automatic: "issue" });
  const byHand = await newPlan("Roof", {});
  expect([water.automatic, byHand.automatic]).toEqual(["issue", null]);
  await rest.ok(200, manager().patch(`/charge-plans/${garden.id}`, { automatic: null }));

  await travelTo(FIRST);
  const period = FIRST.toFormat("yyyy-MM");
  await told("Water", `Water ${period} was charged`);
  await told("Heat", `Heat ${period}: drafts wait for you`);
  await told("Lift", `Lift ${period} could not be charged`);
  const issued = async () => (await runsOf(water.id))[0]?.status === "issued";
  await waitFor(issued, { message: "the run to be issued" });
  expect(await runsOf(water.id)).toMatchObject([{ period, drafts: 0, issued: 1 }]);
  expect(await runsOf(heat.id)).toMatchObject([{ period, status: "draft", drafts: 1 }]);
  for (const { id } of [lift, garden, byHand]) expect(await runsOf(id)).toEqual([]);

  // The obstacle is removed before the next morning's run.
  await rest.ok(200, manager().patch(`/units/${home.unitId}`, { share: 100 }));
  await travelTo(FIRST.plus({ days: 1 }));
  await told("Lift", `Lift ${period}: drafts wait for you`);
  expect(await titles("Lift")).toHaveLength(2);

  await travelTo(FIRST.plus({ months: 1 }));
  const second = FIRST.plus({ months: 1 }).toFormat("yyyy-MM");
  await told("Water", `Water ${second} was charged`);
  expect(await runsOf(water.id)).toHaveLength(2);
  expect(await runsOf(garden.id)).toEqual([]);
});

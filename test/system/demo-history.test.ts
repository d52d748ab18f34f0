/** What `npm start` adds to the demo building after `ready`. */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, jest } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { seedDemo } from "../../cli/demo/demo.ts";
import { seedHistory } from "../../cli/demo/history.ts";
import { openPast } from "../../cli/demo/past.ts";
import { scheduleHistory } from "../../cli/demo/pending.ts";
import { ADMIN, createProductWorld, startProduct } from "../../proof/world/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { allowServerErrors } from "../support/server-errors.ts";

// There is no payment provider, which the demo finds out by trying to pay.
allowServerErrors(503);

const password = "a password of the demo";

const { rest, env } = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const { rest } = await startProduct(world);
  await seedDemo({ url: rest.url, admin: ADMIN, password, hasHistory: true });
  return { rest, env: world.env };
});

it("a demo gets its history only if it is new, and once, however often that is interrupted", async () => {
  using dataDir = mkdtempDisposableSync(join(tmpdir(), "residents-demo-"));
  const resume = () =>
    seedHistory({ url: rest.url, password, dataDir: dataDir.path, env });
  expect(await resume()).toBe(false);

  scheduleHistory(dataDir.path);
  const send = fetch;
  for (const last of ["/opening-balances/import", "&runId=", "/read-all"]) {
    using _ = jest.spyOn(globalThis, "fetch").mockImplementation(async (url, init) => {
      const response = await send(url, init);
      if (String(url).includes(last)) throw new Error("Stopped");
      return response;
    });
    await expect(resume()).rejects.toThrow("Stopped");
  }
  expect([await resume(), await resume()]).toEqual([true, false]);

  await rest.settled();
  const manager = rest.as(await rest.login("mara.manager@example.com", password));
  const list = async (path: string) => (await rest.ok(200, manager.get(path))).body.items;
  const [{ id }, birch] = await list("/buildings");
  const building = `/buildings/${id}`;
  expect(await list(`${building}/units?limit=100`)).toHaveLength(20);
  expect(await list(`/buildings/${birch.id}/units`)).toHaveLength(8);
  const reported = (await list("/tickets?limit=100")).map(({ createdAt }) => createdAt);
  expect(reported).toHaveLength(24);
  expect(reported).toEqual(reported.toSorted().toReversed());
  expect(Date.now() - Date.parse(reported.at(-1))).toBeGreaterThan(70 * DAY_MS);
  const invoices = await list(`/invoices?buildingId=${id}&limit=100`);
  expect(invoices).toHaveLength(60);
  expect(
    invoices.filter(
      ({ issuedAt, period }) => !issuedAt.startsWith(period.from.slice(0, 7)),
    ),
  ).toEqual([]);
  expect(await list(`${building}/statements`)).toHaveLength(3);
  expect(await list(`${building}/transfers?status=open`)).toHaveLength(2);
  expect((await manager.get(`${building}/bank-account`)).body.differences).toEqual([]);
  const [debtor, ...others] = await list(`${building}/debtors`);
  expect(debtor).toMatchObject({ name: "Dieter Falk", open: 104_500 });
  expect(debtor.overdue).toBeGreaterThanOrEqual(83_600);
  expect(others).toHaveLength(3);
  expect((await manager.get("/unread")).body.notifications).toBeLessThan(6);
});

it("has no past in production", () =>
  expect(openPast({ ...env, NODE_ENV: "production" })).rejects.toThrow("Production"));

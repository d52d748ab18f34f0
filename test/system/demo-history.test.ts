/** Tests that the demo data of `npm start`, with its history, is created correctly despite crashes and lost responses. */
import { mkdtempDisposableSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, jest } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { ADMIN, createProductWorld, startProduct } from "#harness/product";
import { waitFor } from "#harness/waits";
import { toLocalTime } from "#shared/days";
import { startBackdater } from "../../cli/demo/backdater.ts";
import { Client } from "../../cli/demo/client.ts";
import { isUnfinished, PROGRESS_FILE, seedDemo } from "../../cli/demo/demo.ts";
import { updateLoginsFile } from "../../cli/demo/logins.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { allowServerErrors } from "../support/server-errors.ts";

// Allows 503 responses, because the demo tries to pay although no payment provider is configured.
allowServerErrors(503);

const password = "a password of the demo";

const { rest, env, past, dataDir } = await setUp(async (defer) => {
  const world = await createProductWorld({ RATE_LIMIT_AUTH_PER_MINUTE: 0 });
  defer(() => world.dispose());
  const { rest } = await startProduct(world);
  const past = await startBackdater(world.env);
  defer(() => past[Symbol.asyncDispose]());
  const folder = mkdtempDisposableSync(join(tmpdir(), "residents-demo-"));
  defer(() => folder.remove());
  return { rest, env: world.env, past, dataDir: folder.path };
});

const seed = (more = {}) =>
  seedDemo({
    url: rest.url,
    admin: ADMIN,
    password,
    dataDir,
    hasHistory: true,
    backdater: past,
    ...more,
  });
const listOfferedRoles = async () => {
  const options = { file: join(dataDir, "offer"), password, isChanged: true };
  return (await updateLoginsFile(new Client(rest.url), options)).map(({ role }) => role);
};
const realFetch = fetch;

/**
 * Seeds the demo, and simulates a crash at the first request that matches `part`. That request takes effect, but its
 * response is lost.
 */
async function crashAt(part, more = {}) {
  const stop = new AbortController();
  using _ = jest.spyOn(globalThis, "fetch").mockImplementation(async (url, init) => {
    const response = await realFetch(url, init);
    if (!`${init.method} ${url}`.match(part)) return response;
    stop.abort();
    throw new Error("Stopped");
  });
  await expect(seed({ signal: stop.signal, ...more })).rejects.toThrow("aborted");
}

it("offers a demo account for login only once the account works", async () => {
  await crashAt("/auth/verify-email");
  expect(await listOfferedRoles()).toEqual([]);
  await crashAt("POST .*/codes");
  expect(await listOfferedRoles()).toEqual(["manager", "staff", "observer", "admin"]);
});

it("skips the seed steps of services that are not running", async () => {
  for (const part of ["POST .*/bookings$", "POST .*/files", "/accept-invitation"])
    await crashAt(part, { services: [] });
  expect(await seed({ services: [], backdater: undefined })).toBe(true);
  expect(await listOfferedRoles()).toEqual([
    "manager",
    "staff",
    "resident",
    "neighbour",
    "observer",
    "admin",
  ]);
});

it("creates each demo record exactly once despite interruptions and lost responses", async () => {
  for (const part of ["/offers", "/common-areas$", "/opening-balances/import", "&runId="])
    await crashAt(part);
  {
    const failedRequests = new Set();
    using _ = jest.spyOn(globalThis, "fetch").mockImplementation(async (url, init) => {
      const response = await realFetch(url, init);
      const request = `${url} ${init.headers["idempotency-key"]}`;
      if (failedRequests.has(request)) return response;
      failedRequests.add(request);
      return Response.json({ code: "COMMIT_UNKNOWN" }, { status: 503 });
    });
    expect([isUnfinished(dataDir), await seed()]).toEqual([true, true]);
  }
  expect([isUnfinished(dataDir), await seed()]).toEqual([false, false]);
  expect(await listOfferedRoles()).toHaveLength(8);

  await rest.settled();
  const manager = rest.as(await rest.login("mara.manager@example.com", password));
  const list = async (path: string) => (await rest.ok(200, manager.get(path))).body.items;
  const [{ id }, birch] = await list("/buildings");
  const building = `/buildings/${id}`;
  expect(await list(`${building}/units?limit=100`)).toHaveLength(20);
  expect(await list(`/buildings/${birch.id}/units`)).toHaveLength(8);
  for (const [path, count] of [
    ["/bookings", 9],
    ["/posts", 4],
    ["/api-keys", 1],
  ])
    expect([path, (await list(path)).length]).toEqual([path, count]);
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

it("a background job that is started while seeding backdated data runs with the real current time", async () => {
  const person = await rest.login("mara.manager@example.com", password);
  const list = async (path) => (await rest.as(person).get(path)).body.items;
  const [, birch] = await list("/buildings");
  const [{ id }] = await list(`/buildings/${birch.id}/charge-plans`);
  const now = toLocalTime(Date.now(), birch.timeZone);
  const when = { at: now.subtract({ days: 40 }), by: person };
  const period = now.toPlainDate().toPlainYearMonth().toString();
  const run = await past.call({ ...when, at: now }, "billing.createRun", { id, period });
  await past.call(when, "billing.issueRun", { id: run.id });
  const issuedAt = await waitFor(
    async () =>
      (await list(`/invoices?buildingId=${birch.id}&runId=${run.id}`))[0].issuedAt,
    { message: "the run to be issued" },
  );
  expect(Date.parse(issuedAt)).toBeGreaterThanOrEqual(now.epochMilliseconds);
});

it("a database that has buildings but no progress file is not seeded", async () => {
  rmSync(join(dataDir, PROGRESS_FILE));
  expect([await seed(), isUnfinished(dataDir)]).toEqual([false, false]);
});

it("refuses to create backdated data in production", () =>
  expect(startBackdater({ ...env, NODE_ENV: "production" })).rejects.toThrow(
    "Production",
  ));

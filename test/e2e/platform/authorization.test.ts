/**
 * Tests the authorization matrix: every route is called over REST by every kind of caller.
 * Each route needs a row in test/support/rows/, or the test fails. A row lists the status that each caller gets for a
 * valid request about building A, where `ok` means any 2xx.
 * The matrix also verifies the OpenAPI document: the TypeScript client sends each request as the document describes it,
 * and each response must match the document. One allowed request to each route is repeated with its `Idempotency-Key`,
 * and must get the same response. At the end, building A is retired, and every write is sent once more.
 */

import { beforeAll, describe, expect, it } from "@jest/globals";
import { createTestClock } from "#harness/clock";
import { ACTORS, type ActorName, seedMatrixFixture } from "#harness/matrix";
import { startProductWithPayments } from "#harness/paying";
import { createProductWorld, type Person } from "#harness/product";
import { contracts } from "../../../services/contracts.ts";
import {
  buildRoutes,
  type Route,
  supportsIdempotencyKey,
  supportsIfMatch,
} from "../../../services/gateway/routes.ts";
import { buildClient, documentedCalls } from "../../support/fixtures/client.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { allRows } from "../../support/rows/all.ts";
import { type Asked, findOutcome, PUBLIC, type Row } from "../../support/rows/row.ts";

const RENEW_AFTER_MS = 3 * 60_000;
const routes = buildRoutes(contracts);
/** The services whose routes are tested. `npm test -- --changed` sets this list. Without it, all routes are tested. */
const selectedServices = process.env.TEST_SERVICES?.split(",");
const getServiceName = ({ action }: Route): string => action.split(".")[0] ?? "";
/**
 * Returns 1 for routes that must run last, otherwise 0. The tests of `iam` and `residency` add people to the building,
 * who would then be notified of everything that later tests do.
 */
const getRunOrder = (route: Route): number =>
  Number(["iam", "residency"].includes(getServiceName(route)));
const selectedRoutes = routes
  .filter((route) => selectedServices?.includes(getServiceName(route)) ?? true)
  .sort((a, b) => getRunOrder(a) - getRunOrder(b));

/**
 * Returns whether the observer role may call the route: the read-only `/ops/` routes. Sent messages and disabled
 * addresses are excluded, because they contain tokens and people's addresses.
 */
const isObserverRoute = ({ method, path, action }: Route): boolean =>
  method === "GET" &&
  path.startsWith("/ops/") &&
  !["notifications.listDeliveries", "notifications.listDisabledAddresses"].includes(
    action,
  );

/** The writes under these paths change nothing in a building. A deputy's term is listed because a retirement deletes it. */
const OUTSIDE_BUILDINGS =
  /^\/(auth|ops|users\/me|users\/\{id\}(?!\/roles)|buildings$|avatar-links|danger-checks|blocks|files|file-links|notifications|push-subscriptions|providers\/\{id\}\/(?!admit|dismiss)|ai|(api-keys|webhook-endpoints|calendar-feeds|deputies)\/\{id\})/;

const parseBody = (body: Buffer) => JSON.parse(body.toString() || "null");

const client = await buildClient();

const { send, rows, house, expired, revoked } = await setUp(async (defer) => {
  const clock = createTestClock();
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startProductWithPayments(world, { clock });
  defer(() => till.close());
  const { rest } = till;
  const admin = await rest.admin();
  // Prepares two invalid administrator tokens: one that has expired, and one that is revoked by a logout.
  await clock.setAhead(-3_600_000);
  const expired = (await rest.admin()).token;
  await clock.setAhead(0);
  const gone = await rest.admin();
  await rest.as(gone).post("/auth/logout");
  const revoked = gone.token;
  const house = await seedMatrixFixture(rest, admin);
  return {
    send: await documentedCalls(client, rest),
    rows: allRows(till),
    house,
    expired,
    revoked,
  };
});

it("a client generated from the OpenAPI document logs in, reports a ticket, and sees it move to in_progress", async () => {
  const { rest, residentA, unitId } = house;
  // Defining the matrix's tests has blocked the event loop. Waiting lets the HTTP client notice which idle connections
  // were closed meanwhile.
  await rest.settled();
  let begun: Promise<unknown> | undefined;
  const done = await client.reportAndWait(
    { url: rest.url, ...residentA, unitId },
    ({ id }) => {
      begun = rest.ok(
        200,
        house.as("managerA").post(`/tickets/${id}/transitions`, { to: "in_progress" }),
      );
    },
  );
  await begun;
  expect(done).toMatchObject({ status: "in_progress" });
});

describe("authorization matrix", () => {
  const signedIn = { at: Date.now() };

  it("every route has a row in the matrix, and every row has a route", () => {
    const rowsToAdd = routes
      .filter(({ action }) => !rows[action])
      .map(({ action }) => `"${action}": { gets: { others: "ok" }, asks: () => ({}) },`);
    if (rowsToAdd.length > 0)
      throw new Error(
        `Add these rows in test/support/rows/. Then say in \`gets\` who may call, and return valid parameters from \`asks\`:\n${rowsToAdd.join("\n")}`,
      );
    expect(Object.keys(rows).sort()).toEqual(routes.map(({ action }) => action).sort());
  });

  const buildRequest = async (row: Row, person: Person | undefined): Promise<Asked> => ({
    ...(await row.asks?.(house)),
    ...(person && {
      currentPassword: person.password,
      newPassword: `${person.password} and more`,
    }),
  });

  /** GET requests and rejected requests change nothing, so they all reuse one prepared request for each route. */
  const sharedRequests = new Map<Route, Promise<Asked>>();
  const getSharedRequest = (route: Route): Promise<Asked> =>
    sharedRequests.getOrInsertComputed(route, () =>
      buildRequest(rows[route.action], undefined),
    );

  describe.each(
    selectedRoutes.map((route) => [`${route.method} ${route.path}`, route] as const),
  )("%s", (_, route) => {
    const row = rows[route.action] as Row;
    if (!row) return;
    const sharedRequest = () => getSharedRequest(route);
    // Logs in again regularly, because a session counts as confirmed for only five minutes, and this file can take longer.
    beforeAll(async () => {
      if (Date.now() - signedIn.at < RENEW_AFTER_MS) return;
      await house.renew();
      signedIn.at = Date.now();
    });
    const getOutcome = (actor: ActorName): string =>
      row.gets === PUBLIC ? PUBLIC : String(findOutcome(row.gets, actor));
    const allowed = ACTORS.find((actor) => getOutcome(actor) === "ok");

    /** Repeats a request with its idempotency key. A secret is shown only once, so its route rejects the repetition. */
    async function expectSameResponse(asked, as, headers, firstBody) {
      const { status, body } = await send(route, asked, as, headers);
      if (route.def.rest?.shownOnce) expect(status).toBe(409);
      else expect(parseBody(body)).toEqual(parseBody(firstBody));
    }

    it.each(ACTORS.map((actor) => [actor, getOutcome(actor)] as const))(
      "the caller %s gets the result %s",
      async (actor, outcome) => {
        const person =
          row.ends && actor !== "anonymous" ? await house.another(actor) : undefined;
        const as = person ? house.rest.as(person) : house.as(actor as ActorName);
        const changesNothing =
          person === undefined && (route.method === "GET" || /^4/.test(outcome));
        const asked = await (changesNothing
          ? sharedRequest()
          : buildRequest(row, person));
        const isRepeated =
          actor === allowed && supportsIdempotencyKey(route) && !row.ends;
        const headers = isRepeated ? { "idempotency-key": route.action } : {};
        const { status, problem, body } = await send(route, asked, as, headers);
        expect(status).toBeLessThan(500);
        if (isRepeated) await expectSameResponse(asked, as, headers, body);
        if (outcome === PUBLIC)
          expect(["UNAUTHENTICATED", "FORBIDDEN", "NOT_FOUND"]).not.toContain(
            problem?.code,
          );
        else if (outcome === "ok")
          expect([status < 300, problem]).toEqual([true, undefined]);
        else
          expect([status, problem]).toMatchObject([
            Number(outcome),
            { status: Number(outcome) },
          ]);
      },
    );

    if (isObserverRoute(route))
      it("a read-only operator (observer) gets the same status as an administrator", async () => {
        const { status } = await send(route, await sharedRequest(), house.observer);
        const administrators = getOutcome("admin");
        expect(status).toBe(administrators === "ok" ? 200 : Number(administrators));
      });
    else if (!["public", "user"].includes(route.def.access))
      it("a read-only operator (observer) gets 403", async () => {
        const { status } = await send(route, await sharedRequest(), house.observer);
        expect(status).toBe(403);
      });
    // On the remaining routes, an observer may do only what a resident of another building may do: manage their own
    // account.
    else if (/^4/.test(getOutcome("residentB")))
      it("a read-only operator (observer) is rejected like a resident of another building", async () => {
        const { status } = await send(route, await sharedRequest(), house.observer);
        expect(Math.floor(status / 100)).toBe(4);
      });

    // The next tests use an authorized caller to check the HTTP features that the OpenAPI document lists for the route.
    if (allowed && supportsIfMatch(route))
      it(`returns 412 when ${allowed} sends If-Match with a wrong version`, async () => {
        const { status, problem } = await send(
          route,
          await sharedRequest(),
          house.as(allowed),
          {
            "if-match": '"987654"',
          },
        );
        expect([status, problem?.code]).toEqual([412, "VERSION_MISMATCH"]);
      });

    if (route.def.rest?.problems?.includes(416))
      it("returns 206 for a Range request, and 304 for a matching If-None-Match", async () => {
        const asked = await sharedRequest();
        const as = house.as(allowed ?? "anonymous");
        const part = await send(route, asked, as, { range: "bytes=0-3" });
        const known = await send(route, asked, as, {
          "if-none-match": part.etag ?? "",
        });
        expect([part.status, known.status]).toEqual([206, 304]);
      });

    it("an expired or revoked administrator token gets 401, unless the route is public", async () => {
      const asked = await sharedRequest();
      for (const token of [expired, revoked]) {
        const { status } = await send(route, asked, house.rest.as({ token }));
        if (row.gets === PUBLIC) expect(status).not.toBe(403);
        else expect([token === expired, status]).toEqual([token === expired, 401]);
      }
    });
  });

  describe("in a retired building", () => {
    const writes = selectedRoutes.filter(
      ({ method, path, def }) =>
        method !== "GET" &&
        def.worksWhenRetired !== true &&
        !OUTSIDE_BUILDINGS.test(path),
    );
    beforeAll(async () => {
      for (const route of writes) await getSharedRequest(route);
      const { rest, buildingId } = house;
      const [admin, path] = [house.as("admin"), `/buildings/${buildingId}`];
      const { affected } = (await admin.get(`${path}/retirement-preview`)).body;
      // The rule holds at once, so the tests don't wait until the services have removed the building's many people.
      await rest.ok(200, admin.post(`${path}/retire`, { affected }));
    });

    it.each(writes.map((route) => [`${route.method} ${route.path}`, route] as const))(
      "%s is rejected, because its contract lacks `worksWhenRetired` and its domain finds the building (`buildingSources`)",
      async (_, route) => {
        const { gets } = rows[route.action];
        const { problem } = await send(
          route,
          await getSharedRequest(route),
          house.as("admin"),
        );
        // The retirement may have deleted the object, such as a place on a waiting list.
        const wasFound = gets !== PUBLIC && findOutcome(gets, "admin") === "ok";
        expect(["BUILDING_RETIRED", ...(wasFound ? ["NOT_FOUND"] : [])]).toContain(
          problem?.code,
        );
      },
    );

    it.each(writes.map((route) => [`${route.method} ${route.path}`, route] as const))(
      "%s tells a stranger nothing of the retirement",
      async (_, route) => {
        const { gets } = rows[route.action];
        for (const stranger of ["residentB", "managerB"] as const) {
          const expected = gets === PUBLIC ? "ok" : findOutcome(gets, stranger);
          if (expected !== 403 && expected !== 404) continue;
          const asked = await getSharedRequest(route);
          expect((await send(route, asked, house.as(stranger))).status).toBe(expected);
        }
      },
    );
  });
});

/**
 * The authorization matrix: every route of every contract x every kind of caller, over REST. A route without a row
 * fails. A row is what each caller gets for a well-formed request about building A: `ok` is any 2xx.
 * The rows are in test/support/rows/.
 *
 * It also proves the OpenAPI document: the TypeScript client sends each request as the document describes it, and
 * each response must fit the document.
 */

import { beforeAll, describe, expect, it } from "@jest/globals";
import { testClock } from "../../proof/world/clock.ts";
import { ACTORS, type ActorName, seedHouse } from "../../proof/world/matrix.ts";
import { startTill } from "../../proof/world/paying.ts";
import { createProductWorld, type Person } from "../../proof/world/product.ts";
import { contracts } from "../../services/contracts.ts";
import {
  buildRoutes,
  honoursIfMatch,
  type Route,
} from "../../services/gateway/routes.ts";
import { buildClient, documentedCalls } from "../support/fixtures/client.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { allRows } from "../support/rows/all.ts";
import { type Asked, findOutcome, PUBLIC, type Row } from "../support/rows/row.ts";

const RENEW_AFTER_MS = 5 * 60_000;
const routes = buildRoutes(contracts);
/** `npm test -- --changed` names the services whose routes it needs. */
const only = process.env.TEST_SERVICES?.split(",");
const serviceOf = ({ action }: Route): string => action.split(".")[0] ?? "";
/** Their rows add people to the building, who would be notified of whatever the other rows do. */
const isLast = (route: Route): number =>
  Number(["iam", "residency"].includes(serviceOf(route)));
const selected = routes
  .filter((route) => only?.includes(serviceOf(route)) ?? true)
  .sort((a, b) => isLast(a) - isLast(b));

/** Selects the routes that only show what the platform does. Messages to people are excluded, because they hold tokens, and so are their addresses. */
const watches = ({ method, path, action }: Route): boolean =>
  method === "GET" &&
  path.startsWith("/ops/") &&
  !["notifications.listDeliveries", "notifications.listDisabledAddresses"].includes(
    action,
  );

const client = await buildClient();

const { send, rows, house, expired, revoked } = await setUp(async (defer) => {
  const clock = testClock();
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startTill(world, { clock });
  defer(() => till.close());
  const { rest } = till;
  const admin = await rest.admin();
  // Two administrators' tokens are made invalid: one expires, one is revoked.
  await clock.setAhead(-3_600_000);
  const expired = (await rest.admin()).token;
  await clock.setAhead(0);
  const gone = await rest.admin();
  await rest.as(gone).post("/auth/logout");
  const revoked = gone.token;
  const house = await seedHouse(rest, admin);
  return {
    send: await documentedCalls(client, rest),
    rows: allRows(till),
    house,
    expired,
    revoked,
  };
});

it("a program that is typed by the document logs in, reports a ticket, and hears when work begins", async () => {
  const { rest, residentA, unitId } = house;
  // Collecting the matrix has blocked the event loop. The client must first learn which idle connections have ended meanwhile.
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

describe("the authorization matrix", () => {
  const signedIn = { at: Date.now() };

  it("has a row for every route, and no row without one", () => {
    expect(Object.keys(rows).sort()).toEqual(routes.map(({ action }) => action).sort());
  });

  const askedOf = async (row: Row, person: Person | undefined): Promise<Asked> => ({
    ...(await row.asks?.(house)),
    ...(person && {
      currentPassword: person.password,
      newPassword: `${person.password} and more`,
    }),
  });

  describe.each(
    selected.map((route) => [`${route.method} ${route.path}`, route] as const),
  )("%s", (_, route) => {
    const row = rows[route.action] as Row;
    if (!row) return;
    /** Readers and refused callers change nothing, so they share one request. */
    const once: { asked?: Promise<Asked> } = {};
    const sharedRequest = () => {
      once.asked ??= askedOf(row, undefined);
      return once.asked;
    };
    // A token lives for 15 minutes, and on a busy machine this file takes longer.
    beforeAll(async () => {
      if (Date.now() - signedIn.at < RENEW_AFTER_MS) return;
      await house.renew();
      signedIn.at = Date.now();
    });
    const outcomeOf = (actor: ActorName): string =>
      row.gets === PUBLIC ? PUBLIC : String(findOutcome(row.gets, actor));

    it.each(ACTORS.map((actor) => [actor, outcomeOf(actor)] as const))(
      "%s: %s",
      async (actor, outcome) => {
        const person =
          row.ends && actor !== "anonymous" ? await house.another(actor) : undefined;
        const as = person ? house.rest.as(person) : house.as(actor as ActorName);
        const changesNothing =
          person === undefined && (route.method === "GET" || /^4/.test(outcome));
        const asked = await (changesNothing ? sharedRequest() : askedOf(row, person));
        const { status, problem } = await send(route, asked, as);
        expect(status).toBeLessThan(500);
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

    if (watches(route))
      it("observer: as an administrator", async () => {
        const { status } = await send(route, await sharedRequest(), house.observer);
        const administrators = outcomeOf("admin");
        expect(status).toBe(administrators === "ok" ? 200 : Number(administrators));
      });
    else if (!["public", "user"].includes(route.def.access))
      it("observer: 403", async () => {
        const { status } = await send(route, await sharedRequest(), house.observer);
        expect(status).toBe(403);
      });
    // These callers keep only what a resident of another building may do: manage their own account.
    else if (/^4/.test(outcomeOf("residentB")))
      it("observer: refused, as who lives elsewhere", async () => {
        const { status } = await send(route, await sharedRequest(), house.observer);
        expect(Math.floor(status / 100)).toBe(4);
      });

    // An allowed caller checks that the route keeps the promises of the OpenAPI document.
    const allowed = ACTORS.find((actor) => outcomeOf(actor) === "ok");
    if (allowed && honoursIfMatch(route))
      it(`If-Match with another version, ${allowed}: 412`, async () => {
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
      it("a part of a file: 206; a file that the caller has: 304", async () => {
        const asked = await sharedRequest();
        const as = house.as(allowed ?? "anonymous");
        const part = await send(route, asked, as, { range: "bytes=0-3" });
        const known = await send(route, asked, as, {
          "if-none-match": part.etag ?? "",
        });
        expect([part.status, known.status]).toEqual([206, 304]);
      });

    it("an administrator's token that has expired or was revoked: 401, where anybody is asked for one", async () => {
      const asked = await sharedRequest();
      for (const token of [expired, revoked]) {
        const { status } = await send(route, asked, house.rest.as({ token }));
        if (row.gets === PUBLIC) expect(status).not.toBe(403);
        else expect([token === expired, status]).toEqual([token === expired, 401]);
      }
    });
  });
});

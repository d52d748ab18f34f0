/** Tests which writes the gateway rejects while a service is overloaded. */
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";
import { afterEach, beforeEach, expect, it, jest } from "@jest/globals";
import { contracts } from "../../../services/contracts.ts";
import {
  MAX_WAITING_CONNECTIONS,
  watchListenQueue,
} from "../../../services/gateway/access/listen-queue.ts";
import {
  MAX_SLOW_WRITES,
  OverloadGuard,
} from "../../../services/gateway/access/overload.ts";
import { buildRoutes } from "../../../services/gateway/routes.ts";

const SLOW_MS = 500;
const routes = new Map(
  buildRoutes(contracts).map((route) => [`${route.method} ${route.path}`, route]),
);
const SQUEAK = { title: "Door squeaks", description: "It squeaks since Monday." };
const GAS = "There is a strong smell of gas in the kitchen.";

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

function createGuard(isListenQueueLong = false) {
  const guard = new OverloadGuard(SLOW_MS, () => isListenQueueLong);
  return {
    rejects: (name, params = SQUEAK) => guard.mustReject(routes.get(name), params),
    /** Starts writes, and returns a function that ends them. */
    start(route, count = MAX_SLOW_WRITES) {
      const { promise, reject } = Promise.withResolvers();
      const calls = Array.from({ length: count }, () =>
        guard.track(routes.get(route) ?? route, promise),
      );
      return () => {
        reject(new Error("Failed."));
        return Promise.allSettled(calls);
      };
    },
  };
}

/** Returns a guard for which every service is overloaded. */
function createOverloadedGuard() {
  const guard = createGuard();
  for (const { service } of contracts)
    guard.start({ ...routes.get("POST /tickets"), service });
  jest.advanceTimersByTime(SLOW_MS + 1);
  return guard;
}

it("rejects a service's writes while many of them are slow, and no other service's", async () => {
  const { rejects, start } = createGuard();
  const end = start("POST /tickets");
  expect(rejects("POST /tickets")).toBe(false);
  jest.advanceTimersByTime(SLOW_MS + 1);
  expect([rejects("POST /tickets"), rejects("POST /bookings")]).toEqual([true, false]);
  await end();
  expect(rejects("POST /tickets")).toBe(false);
});

it("accepts many quick writes next to a few slow ones", () => {
  const { rejects, start } = createGuard();
  start("POST /tickets", MAX_SLOW_WRITES - 1);
  jest.advanceTimersByTime(10 * SLOW_MS);
  start("POST /tickets", 1_000);
  expect(rejects("POST /tickets")).toBe(false);
});

it.each([
  ["POST /tickets/{id}/attachments", "POST /tickets"],
  ["GET /tickets/{id}", "POST /tickets"],
  ["POST /buildings/{id}/import", "POST /buildings"],
  ["POST /buildings/{id}/code-sheet", "POST /buildings"],
  ["POST /auth/login", "PATCH /users/me"],
])("slow requests to %s cause no rejection of %s", (slow, other) => {
  const { rejects, start } = createGuard();
  start(slow, 2 * MAX_SLOW_WRITES);
  jest.advanceTimersByTime(10 * SLOW_MS);
  expect(rejects(other)).toBe(false);
});

it.each([
  ["POST /tickets", { description: GAS }],
  ["POST /tickets", { title: "Es riecht nach Gas" }],
  ["POST /tickets", { isEmergency: true }],
  ["POST /tickets", { priority: "urgent" }],
  ["PATCH /tickets/{id}", { description: GAS }],
  ["POST /tickets/{id}/comments", { body: GAS }],
  ["POST /tickets/{id}/transitions", { reason: GAS }],
  ["POST /posts", { kind: "emergency" }],
  ["POST /announcements", { kind: "emergency" }],
])("%s gets through an overload with %j, but not without", (name, fields) => {
  const { rejects } = createOverloadedGuard();
  expect([rejects(name, { ...SQUEAK, ...fields }), rejects(name)]).toEqual([false, true]);
});

it("reads, logins, the check for a danger, webhooks and the operators' routes get through an overload", () => {
  const { rejects } = createOverloadedGuard();
  const names = [
    "GET /tickets/{id}",
    "POST /auth/login",
    "POST /auth/refresh",
    "POST /auth/passkey/options",
    "POST /auth/passkey/login",
    "POST /danger-checks",
    "POST /webhooks/stripe",
    "POST /ops/keys/rotate",
    ...[...routes].filter(([, { service }]) => service === "ops").map(([name]) => name),
  ];
  expect(names.filter((name) => rejects(name))).toEqual([]);
  expect(rejects("POST /auth/register")).toBe(true);
});

it("every field that a route names for dangers is one of its parameters", () => {
  const unknownFields = [...routes.values()].flatMap(({ def }) =>
    (def.rest.dangerIn ?? []).filter((field) => !(field in def.params.properties)),
  );
  expect(unknownFields).toEqual([]);
});

it("rejects writes while many new connections wait, but no read and no danger", () => {
  const { rejects } = createGuard(true);
  expect(rejects("POST /tickets")).toBe(true);
  expect(rejects("POST /tickets", { title: GAS })).toBe(false);
  expect(rejects("GET /tickets")).toBe(false);
});

it.each([
  ["long while many connections wait", 2 * MAX_WAITING_CONNECTIONS, 0, true],
  ["not long if few connections wait", MAX_WAITING_CONNECTIONS / 2, 0, false],
  [
    "not long if the connections wait only briefly",
    2 * MAX_WAITING_CONNECTIONS,
    600_000,
    false,
  ],
])("the listen queue is %s", async (_, count, slowMs, isExpected) => {
  jest.useRealTimers();
  await using server = createServer();
  const isLong = watchListenQueue(server, slowMs);
  let wasLong = false;
  server.on("connection", () => {
    wasLong ||= isLong();
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  const open = (length) =>
    Promise.all(
      Array.from({ length }, () =>
        once(connect(server.address().port, "127.0.0.1").end().resume(), "close"),
      ),
    );
  await open(count);
  expect(wasLong).toBe(isExpected);
  // This connection waits behind the server's probes.
  await open(1);
  expect(isLong()).toBe(false);
});

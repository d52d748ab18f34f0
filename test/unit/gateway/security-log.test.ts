/** Tests which requests the security log records, and how it collapses floods. */
import { afterEach, expect, it, jest } from "@jest/globals";
import { UnavailableError } from "#backbone/basics";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes } from "../../../services/gateway/routes.ts";
import {
  MAX_LINES_PER_MINUTE,
  SecurityLog,
} from "../../../services/gateway/security-log.ts";

const routes = new Map(buildRoutes(contracts).map((route) => [route.action, route]));
const client = { ip: "203.0.113.7", userId: "ann" };
afterEach(() => void jest.useRealTimers());

function createLog() {
  jest.useFakeTimers();
  const lines = [];
  const write = (line) => lines.push(line);
  const log = new SecurityLog({ info: write, warn: write });
  const fail = (action, status, code, sender = client, error = undefined) =>
    log.recordFailure(routes.get(action), sender, { status, code }, error);
  return { log, lines, fail };
}

it.each([
  ["iam.login", true],
  ["iam.passkeyLogin", true],
  ["iam.changePassword", true],
  ["iam.rotateKeys", true],
  ["integrations.createKey", true],
  ["booking.createFeed", true],
  ["iam.refresh", false],
  ["tickets.create", false],
  ["tickets.openFile", false],
])("a successful request to %s is logged: %s", (action, isLogged) => {
  const { log, lines } = createLog();
  log.recordSuccess(routes.get(action), client);
  expect(lines).toHaveLength(isLogged ? 1 : 0);
});

it.each([
  ["tickets.get", 403, "FORBIDDEN", true],
  ["tickets.get", 429, "RATE_LIMITED", true],
  ["tickets.get", 401, "TOKEN_INVALID", true],
  ["iam.changePassword", 422, "WRONG_PASSWORD", true],
  ["tickets.get", 401, "TOKEN_EXPIRED", false],
  ["iam.refresh", 401, "SESSION_ENDED", false],
  ["tickets.create", 422, "INVALID_INPUT", false],
])(
  "a request to %s that fails with %i %s is logged: %s",
  (action, status, code, isLogged) => {
    const { lines, fail } = createLog();
    fail(action, status, code);
    expect(lines).toHaveLength(isLogged ? 1 : 0);
  },
);

it("logs a recurring failure once a minute, followed by its count", () => {
  const { lines, fail } = createLog();
  for (let count = 0; count < 50; count++) fail("tickets.get", 403, "FORBIDDEN");
  jest.advanceTimersByTime(60_000);
  fail("tickets.get", 403, "FORBIDDEN");
  const line = "GET /api/v1/tickets/{id} 403 FORBIDDEN user=ann ip=203.0.113.7";
  expect(lines).toEqual([line, `${line} (49 more in the last minute)`, line]);
});

it("only counts the failures of a flood from many addresses, but still logs a successful login", () => {
  const { log, lines, fail } = createLog();
  for (let count = 0; count < MAX_LINES_PER_MINUTE + 700; count++)
    fail("iam.login", 401, "WRONG_CREDENTIALS", { ip: `address ${count}` });
  log.recordSuccess(routes.get("iam.login"), client);
  log.flush();
  expect(lines.slice(MAX_LINES_PER_MINUTE)).toEqual([
    "POST /api/v1/auth/login 200 OK user=ann ip=203.0.113.7",
    "Further failed requests (700 more in the last minute)",
  ]);
});

it("logs the cause of an outage, but not the message of a foreign error, which may quote the client's data", () => {
  const { lines, fail } = createLog();
  fail(
    "tickets.get",
    503,
    "UNAVAILABLE",
    client,
    new UnavailableError("The database is down."),
  );
  fail("tickets.get", 503, "UNAVAILABLE", client, new RangeError("typed text"));
  expect(lines).toEqual([
    "GET /api/v1/tickets/{id} 503 UNAVAILABLE: The database is down.",
    "GET /api/v1/tickets/{id} 503 UNAVAILABLE: RangeError",
  ]);
});

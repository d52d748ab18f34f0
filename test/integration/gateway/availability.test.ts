/** Tests how the gateway stays available: rate limits, health checks and graceful shutdown. */

import { once } from "node:events";
import { request } from "node:http";
import { connect } from "node:net";
import { describe, expect, it, jest } from "@jest/globals";
import { RateLimitedError } from "#backbone/basics";
import { getGatewayUrl } from "#harness/cluster";
import { waitFor } from "#harness/waits";
import {
  type CounterDoc,
  RateLimiter,
} from "../../../services/gateway/access/rate-limit.ts";
import relay from "../../../services/relay/relay.service.ts";
import { setUpGatewayLimits } from "../../support/fixtures/gateway-limits.ts";
import { bodyOf, contracts, json } from "../../support/fixtures/gateways.ts";
import { gatewayServices } from "../../support/gateway-domain.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const { world, near, local, api, limited, statuses, freshWindow } =
  await setUpGatewayLimits();

describe("rate limits", () => {
  it("returns 429 with Retry-After for too many requests from one address, ignoring X-Forwarded-For", async () => {
    await limited(await freshWindow({ RATE_LIMIT_PER_MINUTE: 3 }), async (base) => {
      const found = await statuses(5, base, "/things", (index) => ({
        headers: { "x-forwarded-for": `10.0.0.${index}` },
      }));
      expect(found).toEqual([200, 200, 200, 429, 429]);
      const response = await api("/things", {}, base);
      expect(Number(response.headers.get("retry-after"))).toBeGreaterThan(0);
      expect(((await response.json()) as { code: string }).code).toBe("RATE_LIMITED");
    });
  });

  it("with TRUST_PROXY, counts requests by the last address in X-Forwarded-For only", async () => {
    await limited(
      await freshWindow({ RATE_LIMIT_PER_MINUTE: 2, TRUST_PROXY: true }),
      async (base) => {
        const forged = await statuses(3, base, "/things", (index) => ({
          headers: { "x-forwarded-for": `10.0.0.${index}, 192.0.2.1` },
        }));
        expect(forged).toEqual([200, 200, 429]);
        expect(
          await statuses(1, base, "/things", () => ({
            headers: { "x-forwarded-for": "192.0.2.2" },
          })),
        ).toEqual([200]);
      },
    );
  });

  it("the login route has a stricter limit", async () => {
    await limited(
      await freshWindow({ RATE_LIMIT_PER_MINUTE: 100, RATE_LIMIT_AUTH_PER_MINUTE: 2 }),
      async (base) => {
        const login = () => ({ method: "POST", headers: json, body: '{"password":"x"}' });
        expect(await statuses(3, base, "/auth/login", login)).toEqual([200, 200, 429]);
        expect(await statuses(1, base)).toEqual([200]);
      },
    );
  });

  it("two gateways share their request counts through MongoDB", async () => {
    const MINUTE = 66_666_668;
    const collection = world.client
      .db(`${world.env.DB_PREFIX}_gateway`)
      .collection<CounterDoc>("shared_limits");
    // The test uses a minute in the far future, because MongoDB deletes the counts of past minutes.
    const options = {
      collection,
      logger: near.logger,
      now: () => MINUTE * 60_000 + 30_000,
    };
    const [first, second] = [new RateLimiter(options), new RateLimiter(options)];
    for (let count = 0; count < 3; count++) first.countRequest("ip:a", 4);
    second.countRequest("ip:a", 4);
    await first.flush();
    await second.flush();
    expect(() => second.countRequest("ip:a", 4)).toThrow(RateLimitedError);
    expect(() => second.countRequest("ip:b", 4)).not.toThrow();
    // Uses read concern "local" as the limiter does, because a majority read may lag.
    const local = { readConcern: { level: "local" as const } };
    expect((await collection.findOne({ _id: `ip:a@${MINUTE}` }, local))?.count).toBe(4);
  });

  it("the count is reset at the start of each minute", () => {
    let now = 119_000;
    const limiter = new RateLimiter({
      collection: {} as never,
      logger: near.logger,
      now: () => now,
    });
    limiter.countRequest("k", 1);
    expect(() => limiter.countRequest("k", 1)).toThrow("Try again in 1 s");
    now = 120_000;
    expect(() => limiter.countRequest("k", 1)).not.toThrow();
  });
});

describe("health endpoints", () => {
  it("/health/live responds with its status, and /health/ready supports HEAD", async () => {
    expect(await bodyOf(fetch(`${local}/health/live`))).toEqual({ status: "live" });
    expect((await fetch(`${local}/health/ready`, { method: "HEAD" })).status).toBe(200);
  });

  it("/health/ready lists each dependency with its state", async () => {
    const state = await waitFor(
      async () => {
        const found = await bodyOf(fetch(`${local}/health/ready`));
        const hasReport = found.dependencies.relay.oldestWaitingSeconds !== null;
        return found.status === "ready" && hasReport && found;
      },
      { message: "ready, with the relay's first report" },
    );
    expect(state).toEqual({
      status: "ready",
      problems: [],
      dependencies: {
        mongodb: { state: "up" },
        rabbitmq: { state: "up" },
        relay: {
          state: "up",
          holder: expect.any(String),
          oldestWaitingSeconds: expect.any(Number),
        },
        services: {
          iam: { state: "up" },
          things: { state: "up" },
          relay: { state: "up" },
        },
      },
    });
  });

  it("/health/ready returns 503 while no service runs", async () => {
    allowServerErrors(503);
    const [, , gateway] = gatewayServices();
    const broker = await world.startBroker({ contracts, services: [gateway, relay] });
    const ready = await fetch(`${getGatewayUrl(broker)}/health/ready`);
    expect([ready.status, (await ready.json()).status]).toEqual([503, "unavailable"]);
    await broker.stop();
  });

  it("/health/ready stays 200 and names a missing service, whose routes return 503 with Retry-After", async () => {
    allowServerErrors(503);
    const [iam, , gateway] = gatewayServices();
    const broker = await world.startBroker({
      contracts,
      services: [iam, gateway] as never,
    });
    const ready = await fetch(`${getGatewayUrl(broker)}/health/ready`);
    expect(ready.status).toBe(200);
    expect(await ready.json()).toMatchObject({
      status: "degraded",
      problems: expect.arrayContaining([
        expect.objectContaining({ code: "no_service", subject: "things" }),
      ]),
      dependencies: { services: { things: { state: "down" }, iam: { state: "up" } } },
    });
    const response = await api("/things", {}, getGatewayUrl(broker));
    expect([response.status, response.headers.get("retry-after") !== null]).toEqual([
      503,
      true,
    ]);
    await broker.stop();
  });
});

describe("graceful shutdown", () => {
  it("finishes the request in flight, and refuses new connections", async () => {
    const [iam, things, gateway] = gatewayServices();
    let release = (): void => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    let entered = (): void => {};
    const inside = new Promise<void>((resolve) => {
      entered = resolve;
    });
    const slow = {
      ...things,
      hooks: {
        before: {
          async list() {
            entered();
            await released;
          },
        },
      },
    };
    const broker = await world.startBroker({
      contracts,
      services: [iam, slow, gateway] as never,
    });
    const base = getGatewayUrl(broker);
    const pending = api("/things", {}, base);
    await inside;
    const stopped = broker.stop();
    await waitFor(async () => isConnectionRefused(base), {
      message: "new connections are refused",
    });
    release();
    const response = await pending;
    expect([response.status, response.headers.get("connection")]).toEqual([200, "close"]);
    await stopped;
  });
});

describe("running behind a proxy", () => {
  it("keeps idle connections open for 620 s, and closes them at shutdown", async () => {
    const broker = await world.startBroker({ contracts, services: gatewayServices() });
    const socket = connect(Number(new URL(getGatewayUrl(broker)).port), "127.0.0.1");
    socket.write("GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n");
    expect(String(await once(socket, "data"))).toContain("Keep-Alive: timeout=620\r\n");
    await Promise.all([broker.stop(), once(socket, "close")]);
  });

  it.each([
    ["", 1],
    ["https://residents.example.com", 0],
  ])('in production, PUBLIC_URL="%s" causes %i warnings', async (PUBLIC_URL, count) => {
    const warn = jest.fn();
    const broker = await world.startBroker({
      contracts,
      services: [gatewayServices()[2]],
      env: { NODE_ENV: "production", TRUST_PROXY: true, PUBLIC_URL },
      broker: {
        logger: {
          type: "Console",
          options: { level: "warn", formatter: (_, args) => [warn(...args)] },
        },
      },
    });
    await broker.stop();
    expect(warn.mock.calls.filter(([text]) => /set PUBLIC_URL/.test(text))).toHaveLength(
      count,
    );
  });
});

describe("shutdown with a drain period", () => {
  it("keeps serving requests while /health/ready returns 503, then closes the port", async () => {
    const noticeMs = 1_500;
    const broker = await world.startBroker({
      contracts,
      services: [...gatewayServices(), relay],
      env: { DRAIN_NOTICE_MS: noticeMs },
    });
    const base = getGatewayUrl(broker);
    const waitForReadyStatus = (status: number) =>
      waitFor(async () => (await fetch(`${base}/health/ready`)).status === status, {
        message: `ready: ${status}`,
      });
    await waitForReadyStatus(200);
    const stopped = broker.stop();
    await waitForReadyStatus(503);
    const response = await api("/things", {}, base);
    expect([response.status, response.headers.get("connection")]).toEqual([200, "close"]);
    await stopped;
    expect(await isConnectionRefused(base)).toBe(true);
  });
});

const isConnectionRefused = (base: string): Promise<boolean> =>
  new Promise((resolve) => {
    const req = request(`${base}/health/live`, { agent: false }, (res) => {
      res.resume();
      resolve(false);
    });
    req.on("error", () => resolve(true));
    req.end();
  });

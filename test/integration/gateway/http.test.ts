/** Tests the gateway's HTTP behaviour: responses, headers, access, CORS, and errors from local and remote services. */

import { describe, expect, it } from "@jest/globals";
import { getGatewayUrl } from "#harness/cluster";
import {
  bodyOf,
  contracts,
  json,
  setUpGateways,
} from "../../support/fixtures/gateways.ts";
import { gatewayServices } from "../../support/gateway-domain.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const { world, local, remote, api } = await setUpGateways();

const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

describe("HTTP responses", () => {
  it("a 201 has an escaped Location and an ETag, and a 204 has no body", async () => {
    const created = await api("/things", {
      method: "POST",
      headers: { ...json, ...bearer("user") },
      body: '{"name":"x"}',
    });
    expect(created.status).toBe(201);
    expect(created.headers.get("location")).toBe("/api/v1/things/t%201");
    expect(created.headers.get("etag")).toBe('"1"');
    const removed = await api("/things/1", {
      method: "DELETE",
      headers: bearer("admin"),
    });
    expect([removed.status, await removed.text()]).toEqual([204, ""]);
  });

  it("a response contains only the fields that the contract declares", async () => {
    expect(await bodyOf(api("/things/1", { headers: bearer("user") }))).toEqual({
      id: "1",
      version: 7,
      name: "x",
    });
  });

  it("HEAD returns the headers of GET without the body", async () => {
    const head = await api("/things/1", { method: "HEAD", headers: bearer("user") });
    expect([head.status, head.headers.get("etag"), await head.text()]).toEqual([
      200,
      '"7"',
      "",
    ]);
    expect(Number(head.headers.get("content-length"))).toBeGreaterThan(0);
  });

  it("uses a valid X-Request-Id as request id and correlation id, and replaces an invalid one", async () => {
    const response = await api("/things", {
      headers: { "x-request-id": "my-request.1" },
    });
    expect(response.headers.get("x-request-id")).toBe("my-request.1");
    expect(((await response.json()) as { meta: object }).meta).toMatchObject({
      correlationId: "my-request.1",
    });
    for (const id of ["short", "has space", "a".repeat(129), "<script>alert</script>"]) {
      const replaced = (
        await api("/things", { headers: { "x-request-id": id, "x-correlation-id": id } })
      ).headers.get("x-request-id");
      expect(replaced).toMatch(/^[0-9a-f-]{36}$/);
    }
  });

  it("passes If-Match to the action as a number, and rejects a malformed one with 422", async () => {
    const send = (etag: string) =>
      api("/things/1", {
        method: "PATCH",
        headers: { ...json, ...bearer("user"), "if-match": etag },
        body: '{"name":"x"}',
      });
    expect(((await bodyOf(send('"3"'))).meta as { ifMatch: unknown }).ifMatch).toBe(3);
    expect(((await bodyOf(send("*"))).meta as { ifMatch: unknown }).ifMatch).toBeNull();
    expect((await send("3")).status).toBe(422);
  });

  it("OPTIONS lists the allowed methods, and allows no unlisted origin", async () => {
    const answer = await api("/things/1", {
      method: "OPTIONS",
      headers: { origin: "https://evil.example", "access-control-request-method": "GET" },
    });
    expect([answer.status, answer.headers.get("allow")]).toEqual([
      204,
      "DELETE, GET, HEAD, PATCH, OPTIONS",
    ]);
    expect(answer.headers.get("access-control-allow-origin")).toBeNull();
  });
});

describe("authentication and authorization", () => {
  it("returns 401 or 403 before validating the input", async () => {
    const anonymous = await api("/things", {
      method: "POST",
      headers: { "content-type": "text/plain" },
      body: "{",
    });
    expect([anonymous.status, anonymous.headers.get("www-authenticate")]).toEqual([
      401,
      "Bearer",
    ]);
    const resident = await api("/things/1?nonsense=1", {
      method: "DELETE",
      headers: bearer("user"),
    });
    expect([resident.status, (await bodyOf(Promise.resolve(resident))).code]).toEqual([
      403,
      "FORBIDDEN",
    ]);
  });

  it("an invalid token returns 401 on protected routes, and is ignored on public ones", async () => {
    expect((await api("/things/1", { headers: bearer("stolen") })).status).toBe(401);
    expect(
      (await api("/things/1", { headers: { authorization: "Basic dXNlcjp4" } })).status,
    ).toBe(401);
    expect(
      (
        (await bodyOf(api("/things", { headers: bearer("stolen") }))).meta as {
          userId: unknown;
        }
      ).userId,
    ).toBeNull();
    expect(
      (
        (await bodyOf(api("/things", { headers: bearer("user") }))).meta as {
          userId: unknown;
        }
      ).userId,
    ).toBe("id-of-user");
  });
});

describe.each([
  ["the same node", () => local],
  ["another node", () => remote],
])("errors of a service on %s", (_, base) => {
  it.each([
    ["conflict", 409, "CONFLICT"],
    ["stale", 412, "VERSION_MISMATCH"],
    ["missing", 404, "NOT_FOUND"],
    ["unexpected", 500, "INTERNAL_ERROR"],
    ["retryable", 503, "UNAVAILABLE"],
  ])(
    'the error "%s" is returned as %i %s, without internal details',
    async (failure, status, code) => {
      allowServerErrors(status);
      const answer = await api(`/things/${failure}/fail`, { method: "POST" }, base());
      const body = await bodyOf(Promise.resolve(answer));
      expect([answer.status, body.code]).toEqual([status, code]);
      expect(JSON.stringify(body)).not.toContain("hunter2");
      if (status === 409)
        expect([body.detail, body.legal]).toEqual([
          "That step is not possible.",
          ["open"],
        ]);
      if (status === 503)
        expect(Number(answer.headers.get("retry-after"))).toBeGreaterThan(0);
    },
  );

  it("the actor and the correlation id reach the service", async () => {
    const answer = await bodyOf(
      api(
        "/things",
        { headers: { ...bearer("staff"), "x-request-id": "far-away-1" } },
        base(),
      ),
    );
    expect(answer.meta).toMatchObject({
      userId: "id-of-staff",
      correlationId: "far-away-1",
    });
  });
});

describe("CORS", () => {
  it("allows only the exact origins in CORS_ORIGINS", async () => {
    const broker = await world.startBroker({
      contracts,
      services: gatewayServices(),
      env: { CORS_ORIGINS: ["https://app.example.com"], HSTS_SECONDS: 600 },
    });
    const getAllowedOrigin = async (origin: string) =>
      (await api("/things", { headers: { origin } }, getGatewayUrl(broker))).headers.get(
        "access-control-allow-origin",
      );
    expect(await getAllowedOrigin("https://app.example.com")).toBe(
      "https://app.example.com",
    );
    // moleculer-web's own check would also accept a substring of a listed origin.
    for (const origin of [
      "https://app.example.co",
      "https://app.example.com.evil.org",
      "null",
    ])
      expect(await getAllowedOrigin(origin)).toBeNull();
    expect(
      (await api("/things", {}, getGatewayUrl(broker))).headers.get(
        "strict-transport-security",
      ),
    ).toContain("max-age=600");
    await broker.stop();
  });
});

/** Tests the refresh token cookie, and the URLs that the gateway serves for the portal. */
import { describe, expect, it } from "@jest/globals";
import { ADMIN } from "#harness/product";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest } = await setUp((defer) =>
  openProduct(
    defer,
    { DEMO_LOGINS: ["manager:mara@example.com:secret"] },
    { services: [] },
  ),
);

const IN_COOKIE = { "refresh-token-in": "cookie" };
const post = (path, body, headers) =>
  fetch(`${rest.url}/api/v1${path}`, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
const getCookie = ({ headers }) => headers.get("set-cookie").split(";")[0];

describe("refresh token cookie", () => {
  it("the token is never in a response body, is rotated on each refresh, and is invalid after logout", async () => {
    const login = await post("/auth/login", ADMIN, {
      ...IN_COOKIE,
      origin: "https://example.com",
    });
    expect(login.headers.getSetCookie()).toEqual([
      expect.stringMatching(
        /; Path=\/api\/v1\/auth\/refresh; HttpOnly; Secure; SameSite=Strict$/,
      ),
      "residents_logged_in=1; Max-Age=34560000; Path=/app; Secure; SameSite=Lax",
    ]);
    expect((await login.json()).refreshToken).toBe("");

    const renewed = await post(
      "/auth/refresh",
      { refreshToken: "" },
      { ...IN_COOKIE, cookie: getCookie(login) },
    );
    const { accessToken, refreshToken } = await renewed.json();
    expect([renewed.status, refreshToken]).toEqual([200, ""]);
    expect(getCookie(renewed)).not.toBe(getCookie(login));

    const logout = await post(
      "/auth/logout",
      {},
      { ...IN_COOKIE, authorization: `Bearer ${accessToken}` },
    );
    expect(logout.headers.getSetCookie()).toEqual(
      Array(2).fill(expect.stringContaining("=; Max-Age=0")),
    );
    const late = await post(
      "/auth/refresh",
      { refreshToken: "" },
      { ...IN_COOKIE, cookie: getCookie(renewed) },
    );
    expect(late.status).toBe(401);
  });

  it("the console has a cookie of its own, which does not renew the portal's session", async () => {
    const inConsole = { "refresh-token-in": "console-cookie" };
    const login = await post("/auth/login", ADMIN, inConsole);
    expect(login.headers.getSetCookie()).toEqual([
      expect.stringMatching(/^residents_console_session=.*HttpOnly/),
    ]);
    const refresh = async (headers) =>
      (
        await post(
          "/auth/refresh",
          { refreshToken: "" },
          { ...headers, cookie: getCookie(login) },
        )
      ).status;
    expect([await refresh(IN_COOKIE), await refresh(inConsole)]).toEqual([401, 200]);
  });

  it("the cookie works only together with the `refresh-token-in` header, so a script can't exchange it for a readable token", async () => {
    const cookie = getCookie(await post("/auth/login", ADMIN, IN_COOKIE));
    expect((await post("/auth/refresh", { refreshToken: "" }, { cookie })).status).toBe(
      422,
    );
    expect((await post("/auth/refresh", { refreshToken: "" }, IN_COOKIE)).status).toBe(
      401,
    );
    expect((await post("/auth/login", ADMIN)).headers.get("set-cookie")).toBeNull();
  });
});

describe("portal URLs", () => {
  it.each(["/", "/join", "/verify-email", "/reset-password", "/confirm-email"])(
    "%s redirects to the same path under /app",
    async (path) => {
      const { status, headers } = await fetch(rest.url + path, { redirect: "manual" });
      expect([status, headers.get("location")]).toEqual([302, `/app${path}`]);
    },
  );

  it.each(["..%2f..%2fpackage.json", "..%2fworker%2fx.js", "index.html", "none.js"])(
    "returns 404 for the asset path %s",
    async (name) => {
      expect((await fetch(`${rest.url}/app/assets/${name}`)).status).toBe(404);
    },
  );

  it("demo accounts are not listed outside development mode", async () => {
    expect(await (await fetch(`${rest.url}/app/demo.json`)).json()).toEqual([]);
  });
});

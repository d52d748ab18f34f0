/**
 * Tests over REST that forged, stolen and misplaced tokens are rejected (RFC 8725, RFC 9700). Each forged token differs
 * from a valid one in one respect.
 */

import { describe, expect, it } from "@jest/globals";
import { decodeProtectedHeader } from "jose";
import type { Db } from "mongodb";
import type { Person } from "#harness/product";
import { waitFor } from "#harness/waits";
import { Keyring } from "../../../services/iam/sessions/keys.ts";
import {
  forgeries,
  type Good,
  setUpTokens,
  signed,
} from "../../support/fixtures/tokens.ts";

const { clock, world, rest, admin, ann, bob, good, whoIs } = await setUpTokens();

describe("access tokens", () => {
  it("a valid token from the test's token forger is accepted, so each forged token is rejected only for its intended flaw", async () => {
    const { key, header, claims } = good;
    expect((await whoIs(signed(key, header, claims))).body.id).toBe(ann.id);
  });

  const forged = forgeries(ann, bob);

  it("the test suite has at least 40 kinds of forged tokens", () =>
    expect(Object.keys(forged).length).toBeGreaterThanOrEqual(40));

  it.each(Object.keys(forged))("rejects a forged token with 401: %s", async (name) => {
    const { status, body, headers } = await whoIs(
      (forged[name] as (good: Good) => string)(good),
    );
    expect([status, body.code]).toEqual([
      401,
      expect.stringMatching(/^(TOKEN_|SESSION_ENDED|UNAUTHENTICATED)/),
    ]);
    expect(headers.get("www-authenticate")).toContain("Bearer");
    expect(JSON.stringify(body)).not.toMatch(/jose|signature|kid|alg|stack/i);
  });

  it("ignores a roles claim in a valid token", async () => {
    const { key, header, claims } = good;
    const token = signed(key, header, {
      ...claims,
      roles: [{ role: "admin", buildingId: null }],
    });
    expect((await rest.as({ token }).get("/users")).status).toBe(403);
  });

  it("accepts a token only as a Bearer header, not in the query, a cookie or another header", async () => {
    const requests: [string, Record<string, string>][] = [
      [`/users/me?access_token=${ann.token}`, {}],
      ["/users/me", { authorization: `Basic ${ann.token}` }],
      ["/users/me", { authorization: ann.token }],
      ["/users/me", { cookie: `access_token=${ann.token}` }],
      ["/users/me", { "x-access-token": ann.token }],
    ];
    for (const [path, headers] of requests)
      expect([path, (await rest.get(path, headers)).status]).toEqual([path, 401]);
  });
});

describe("refresh tokens", () => {
  const refresh = (refreshToken: string) => rest.post("/auth/refresh", { refreshToken });
  const loginAnn = () => rest.login(ann.email, ann.password);

  it("ten concurrent refreshes with one token all get the same new token", async () => {
    const { refreshToken } = await loginAnn();
    const answers = await Promise.all(
      Array.from({ length: 10 }, () => refresh(refreshToken)),
    );
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
    expect(new Set(answers.map(({ body }) => body.refreshToken)).size).toBe(1);
    expect(answers[0]?.body.refreshToken).not.toBe(refreshToken);
  });

  it("reusing a refresh token after the grace period and after the use of its successor ends its session and access tokens, but no other session", async () => {
    const [stolen, otherSession] = [await loginAnn(), await loginAnn()];
    const { body: next } = await refresh(stolen.refreshToken);
    await rest.ok(200, whoIs(next.accessToken));
    await clock.setAhead(11_000);
    try {
      expect((await refresh(stolen.refreshToken)).body.code).toBe("REFRESH_TOKEN_REUSED");
      expect((await refresh(next.refreshToken)).body.code).toBe("SESSION_ENDED");
      for (const token of [stolen.token, next.accessToken])
        expect((await whoIs(token)).body.code).toBe("SESSION_ENDED");
      expect((await whoIs(otherSession.token)).status).toBe(200);
      expect((await refresh(otherSession.refreshToken)).status).toBe(200);
    } finally {
      await clock.setAhead(0);
    }
  });

  it("reusing a token from two rotations ago ends the session, even within the grace period", async () => {
    const { refreshToken } = await loginAnn();
    const { body: second } = await refresh(refreshToken);
    const { body: third } = await refresh(second.refreshToken);
    expect((await refresh(refreshToken)).body.code).toBe("REFRESH_TOKEN_REUSED");
    expect((await refresh(third.refreshToken)).body.code).toBe("SESSION_ENDED");
  });

  it("rejects the token of a session that was logged out or is 30 days old", async () => {
    const loggedOut = await loginAnn();
    expect((await rest.as(loggedOut).post("/auth/logout")).status).toBe(204);
    expect((await refresh(loggedOut.refreshToken)).body.code).toBe("SESSION_ENDED");
    const old = await loginAnn();
    await clock.setAhead(30 * 24 * 3_600_000 + 1_000);
    try {
      expect((await refresh(old.refreshToken)).body.code).toBe("SESSION_ENDED");
    } finally {
      await clock.setAhead(0);
    }
  });

  it.each<[string, (ownSession: Person, otherSession: Person) => string, number]>([
    ["an access token", (ownSession) => ownSession.token.slice(0, 200), 401],
    [
      "the secret under another session",
      (ownSession, otherSession) =>
        `${getSessionId(otherSession)}.${getSecret(ownSession)}`,
      401,
    ],
    [
      "the session without its secret",
      (ownSession) => `${getSessionId(ownSession)}.`,
      401,
    ],
    [
      "another secret",
      (ownSession) => `${getSessionId(ownSession)}.${"A".repeat(43)}`,
      401,
    ],
    [
      "a session that is not there",
      (ownSession) => `01890000-0000-7000-8000-000000000000.${getSecret(ownSession)}`,
      401,
    ],
    ["an empty text", () => "", 422],
  ])("does not accept as a refresh token: %s", async (_, make, status) => {
    const [ownSession, otherSession] = [await loginAnn(), bob];
    expect((await refresh(make(ownSession, otherSession))).status).toBe(status);
  });

  it("rejects a MongoDB operator in place of the token with 422", async () => {
    expect((await rest.post("/auth/refresh", { refreshToken: { $ne: "" } })).status).toBe(
      422,
    );
  });

  const getSessionId = ({ refreshToken }: Person): string =>
    refreshToken.split(".")[0] ?? "";
  const getSecret = ({ refreshToken }: Person): string =>
    refreshToken.split(".")[1] ?? "";
});

describe("signing keys", () => {
  const jwks = async (): Promise<{ keys: { kid: string; d?: string }[] }> =>
    (await fetch(`${rest.url}/.well-known/jwks.json`)).json() as never;

  it("JWKS publishes only public keys, and a key rotation keeps existing sessions valid", async () => {
    const before = await jwks();
    expect(before.keys.map(({ kid }) => kid)).toEqual([good.header.kid]);
    expect(JSON.stringify(before)).not.toContain('"d"');
    expect((await rest.as(ann).post("/ops/keys/rotate")).status).toBe(403);
    const session = await rest.login(ann.email, ann.password);
    const { body } = await rest.ok(200, rest.as(admin).post("/ops/keys/rotate"));
    expect(body.keys).toHaveLength(2);
    expect(await jwks()).toEqual(body);
    const next = await rest.login(ann.email, ann.password);
    expect(decodeProtectedHeader(next.token).kid).toBe(body.keys[1].kid);
    for (const { token } of [session, next])
      expect((await whoIs(token)).status).toBe(200);
  });

  it("revoking the keys invalidates access tokens, while refresh tokens keep working", async () => {
    const session = await rest.login(ann.email, ann.password);
    const { body } = await rest.ok(
      200,
      rest.as(admin).post("/ops/keys/rotate", { revoke: true }),
    );
    expect(body.keys).toHaveLength(1);
    expect((await whoIs(session.token)).body.code).toBe("TOKEN_INVALID");
    const { key, header, claims } = good;
    expect((await whoIs(signed(key, header, claims))).body.code).toBe("TOKEN_INVALID");
    const refreshed = await rest.post("/auth/refresh", {
      refreshToken: session.refreshToken,
    });
    expect((await whoIs(refreshed.body.accessToken)).status).toBe(200);
  });

  it("a slow reload that began before a revocation does not restore the revoked key", async () => {
    const db = world.client.db(`${world.env.DB_PREFIX}_iam_slow`);
    const blockedReads: PromiseWithResolvers<void>[] = [];
    let isSlow = false;
    /** Wraps the real database so that the test can delay the result of a read. */
    const slowDb = {
      collection: (name: string) => {
        const real = db.collection(name);
        const find = () => ({
          sort: (order: object) => ({
            toArray: async () => {
              const wait = isSlow ? Promise.withResolvers<void>() : undefined;
              isSlow = false;
              const docs = await real
                .find()
                .sort(order as never)
                .toArray();
              if (wait) blockedReads.push(wait);
              await wait?.promise;
              return docs;
            },
          }),
        });
        return Object.assign(Object.create(real), { find });
      },
    } as unknown as Db;
    const keyring = await Keyring.load(slowDb, "");
    const leaked = keyring.signingKey.kid;
    isSlow = true;
    const slowReload = keyring.reload();
    await waitFor(() => blockedReads.length === 1, {
      message: "the reading that is late",
    });
    await keyring.rotate(new Date(), true);
    blockedReads[0]?.resolve();
    await slowReload;
    expect(keyring.signingKey.kid).not.toBe(leaked);
    expect(await keyring.findPublicKey(leaked, new Date())).toBeUndefined();
  });
});

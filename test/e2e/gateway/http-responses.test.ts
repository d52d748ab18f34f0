/** Tests HTTP responses: compression, conditional requests, and the rate limits of expensive routes. */
import { request } from "node:http";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "@jest/globals";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, admin } = await setUp((defer) =>
  openProduct(defer, {
    RATE_LIMIT_PER_MINUTE: 10_000,
    RATE_LIMIT_AUTH_PER_MINUTE: 1_000,
  }),
);

describe("HTTP responses", () => {
  /** Sends a GET request, and returns the response without decompressing it. */
  const getRaw = (path: string, headers: Record<string, string>) =>
    new Promise<{ headers: NodeJS.Dict<string | string[]>; body: Buffer }>(
      (resolve, reject) => {
        request(`${rest.url}${path}`, { headers }, (res) => {
          const pieces: Buffer[] = [];
          res.on("data", (piece: Buffer) => pieces.push(piece));
          res.on("end", () =>
            resolve({ headers: res.headers, body: Buffer.concat(pieces) }),
          );
        })
          .on("error", reject)
          .end();
      },
    );

  it("gzips a large response if the client accepts gzip and sets Vary, but leaves a small response uncompressed", async () => {
    const plain = await getRaw("/api/v1/openapi.json", {});
    const compressed = await getRaw("/api/v1/openapi.json", {
      "accept-encoding": "gzip",
    });
    expect(plain.headers["content-encoding"]).toBeUndefined();
    expect(compressed.headers).toMatchObject({
      "content-encoding": "gzip",
      vary: expect.stringMatching(/accept-encoding/i),
    });
    expect(compressed.body.length).toBeLessThan(plain.body.length / 4);
    expect(gunzipSync(compressed.body).equals(plain.body)).toBe(true);
    const small = await getRaw("/health/live", { "accept-encoding": "gzip" });
    expect(small.headers["content-encoding"]).toBeUndefined();
  });

  it("returns 304 for a matching If-None-Match until the resource changes", async () => {
    const as = rest.as(admin);
    const first = await as.get("/users/me");
    const tag = first.headers.get("etag") ?? "";
    const known = await as.get("/users/me", { "if-none-match": `"0", W/${tag}` });
    expect([known.status, known.body, known.headers.get("etag")]).toEqual([
      304,
      undefined,
      tag,
    ]);
    await rest.ok(200, as.patch("/users/me", { locale: "de" }));
    expect((await as.get("/users/me", { "if-none-match": tag })).status).toBe(200);
  });

  it("an expensive route has a separate rate limit for each account", async () => {
    const other = await rest.newPerson(admin, "Ann");
    const statuses: number[] = [];
    // Sends 13 requests, because the limit is six a minute and a new minute may begin during the loop.
    for (let n = 0; n < 13; n++)
      statuses.push((await rest.as(other).get("/users/me/export")).status);
    expect(statuses.filter((status) => status === 429).length).toBeGreaterThan(0);
    expect(statuses.slice(0, 2)).toEqual([200, 200]);
    expect((await rest.as(admin).get("/users/me/export")).status).toBe(200);
    expect((await rest.as(other).get("/users/me")).status).toBe(200);
  });
});

/** Tests marketplace providers through the REST API: admission, photos, moderation and documents. */

import { describe, expect, it } from "@jest/globals";
import { WINDOW_CLEANING } from "#harness/market";
import { type Body, PNG } from "#harness/product";
import { code, DAY, setUpMarketplace } from "../../support/fixtures/marketplace.ts";

const {
  clock,
  rest,
  market,
  admin,
  buildingId,
  manager,
  olga,
  bob,
  pat,
  provider,
  listing,
  time,
  isTold,
  wait,
} = await setUpMarketplace(["ai", "billing", "marketplace", "search", "tickets"]);

describe("marketplace providers", () => {
  it("a tradesperson has the role `provider` in a building only while approved for that building", async () => {
    const roles = async () => (await rest.as(admin).get(`/users/${pat.id}`)).body.roles;
    const has = (count: number) =>
      rest.whenSettled(async () => (await roles()).length === count, `${count} roles`);
    await has(1);
    expect(await roles()).toEqual([{ role: "provider", buildingId }]);
    await market.ok(
      200,
      rest.as(manager).post(`/providers/${provider.id}/dismiss`, { buildingId }),
    );
    await has(0);
    expect(await code(market.request(olga, listing))).toBe("409 PROVIDER_NOT_ADMITTED");
    await market.ok(
      200,
      rest.as(manager).post(`/providers/${provider.id}/admit`, { buildingId }),
    );
    await has(1);
    await rest.renew(pat);
  });

  it("a provider can add and delete a listing's photos, which residents can see but not add", async () => {
    const path = `/listings/${listing.id}/photos`;
    const sent = await market.ok(
      201,
      rest.as(pat).call("POST", `${path}?name=Before.png`, PNG),
    );
    const { items } = await market.ok(200, rest.as(olga).get(path));
    expect(items).toMatchObject([
      { id: sent.id, name: "Before.png", type: "image/png", listingId: listing.id },
    ]);
    expect(
      (await fetch(rest.url + items[0].thumbnailUrl)).headers.get("content-type"),
    ).toBe("image/webp");
    expect(await code(rest.as(olga).call("POST", `${path}?name=a.png`, PNG))).toBe(
      "403 PROVIDER_ONLY",
    );
    expect(
      await code(
        rest.as(pat).call("POST", `${path}?name=a.pdf`, Buffer.from("%PDF-1.7\n")),
      ),
    ).toBe("415 PICTURE_UNREADABLE");
    const cover = async (): Promise<string | null> =>
      (await market.ok(200, rest.as(olga).get(`/listings?providerId=${provider.id}`)))
        .items[0].coverUrl;
    expect((await fetch(rest.url + (await cover()))).status).toBe(200);
    await market.ok(204, rest.as(pat).delete(`${path}/${sent.id}`));
    expect((await fetch(rest.url + items[0].url)).status).toBe(404);
    expect(await cover()).toBeNull();
  });

  it("a listing flagged by AI moderation is hidden until a manager approves it", async () => {
    const text = {
      title: "Stupid idiots welcome",
      description: "You stupid idiots, I will kill you.",
    };
    const rude = await market.ok(
      201,
      rest.as(pat).post("/listings", { ...WINDOW_CLEANING, ...text }),
    );
    const path = `/listings/${rude.id}`;
    await rest.whenSettled(
      async () => (await rest.as(pat).get(path)).body.hidden,
      "the listing to be hidden",
    );
    expect((await rest.as(olga).get(path)).status).toBe(404);
    expect(await code(rest.as(olga).post(`${path}/approve`))).toBe("403 FORBIDDEN");
    expect(await market.ok(200, rest.as(manager).post(`${path}/approve`))).toMatchObject({
      hidden: false,
    });
    expect((await rest.as(olga).get(path)).status).toBe(200);
    await market.ok(200, rest.as(pat).patch(path, { status: "closed" }));
    expect(await code(rest.as(pat).patch(path, { status: "published" }))).toBe(
      "409 LISTING_STEP_ILLEGAL",
    );
  });

  it("a review flagged by AI moderation is hidden, and counts for the rating once a manager approves it", async () => {
    const { id: jobId } = await market.booked(olga, pat, listing, time());
    await market.completed(olga, pat, jobId);
    const reviews = `/providers/${provider.id}/reviews`;
    const hidden = async () =>
      (await market.ok(200, rest.as(manager).get(`${reviews}?hidden=true`))).items;
    const text = "You stupid idiots, I will kill you.";
    const { id } = await market.ok(
      201,
      rest.as(olga).post(`/jobs/${jobId}/reviews`, { stars: 1, text }),
    );
    await market.ok(201, rest.as(pat).post(`/jobs/${jobId}/reviews`, { stars: 5 }));
    await rest.settled();
    expect(await hidden()).toHaveLength(1);
    await rest.whenSettled(() => isTold(manager, "review_to_check"), "the manager");
    await rest.whenSettled(() => isTold(olga, "review_status_changed"), "the author");
    const shown = async () =>
      (await market.ok(200, rest.as(bob).get(reviews))).items.map((one: Body) => one.id);
    expect(await shown()).not.toContain(id);
    const { count } = (await rest.as(bob).get(`/providers/${provider.id}`)).body.rating;
    expect(
      await market.ok(200, rest.as(manager).post(`/reviews/${id}/approve`)),
    ).toMatchObject({ status: "shown" });
    expect(await shown()).toContain(id);
    expect((await rest.as(bob).get(`/providers/${provider.id}`)).body.rating.count).toBe(
      count + 1,
    );
  });

  it("a provider is warned 30 days before a document expires, and is suspended when it does", async () => {
    const documents = `/providers/${provider.id}/documents`;
    const expiresAt = new Date(clock().getTime() + 40 * DAY).toISOString();
    const query = `?kind=insurance&name=Insurance.png&expiresAt=${encodeURIComponent(expiresAt)}`;
    const { id } = await market.ok(
      201,
      rest.as(pat).call("POST", documents + query, PNG),
    );
    expect(await code(rest.as(pat).call("POST", documents + query, "no picture"))).toBe(
      "422 DOCUMENT_TYPE",
    );
    expect((await rest.as(olga).get(documents)).status).toBe(404);
    const file = await rest.ok(200, rest.as(manager).get(`${documents}/${id}`));
    expect(file.headers.get("content-type")).toBe("image/png");
    await wait(11 * DAY);
    await rest.whenSettled(() => isTold(pat, "document_expiring"), "the document");
    // Pat makes no request from here on, because losing the provider role ends his session.
    await clock.advance(30 * DAY);
    await rest.renew(admin, manager);
    const status = async () =>
      (await market.ok(200, rest.as(manager).get(`/providers/${provider.id}`))).status;
    await rest.settled();
    expect(await status()).toBe("suspended");
    expect((await rest.as(admin).get(`/users/${pat.id}`)).body.roles).toHaveLength(0);
  });
});

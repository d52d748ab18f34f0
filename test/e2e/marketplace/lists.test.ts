/** Tests the filters of the marketplace's lists, which apps use to show a user's pending items. */

import { describe, expect, it } from "@jest/globals";
import { WINDOW_CLEANING } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { setUpMarketplace } from "../../support/fixtures/marketplace.ts";

const { rest, market, admin, buildingId, manager, olga, pat, provider, listing, time } =
  await setUpMarketplace(["ai", "billing", "marketplace", "search", "tickets"]);
const other = await rest.newBuilding(admin, "Oak");

const ids = async (person: Person, path: string): Promise<string[]> =>
  (await market.ok(200, rest.as(person).get(path))).items.map(({ id }: Body) => id);

describe("marketplace list filters", () => {
  it("the `open` filter separates ongoing quotes and jobs from finished ones, and `quoteId` finds a job", async () => {
    const asked = await market.ok(201, market.request(olga, listing));
    const done = await market.booked(olga, pat, listing, time());
    await market.completed(olga, pat, done.id);
    const coming = await market.booked(olga, pat, listing, time());

    expect(await ids(pat, "/quotes?open=true")).toEqual([asked.id]);
    expect(await ids(olga, "/quotes?open=false")).toEqual([coming.quoteId, done.quoteId]);
    expect(await ids(olga, "/quotes?open=true&status=accepted")).toEqual([]);
    expect(await ids(pat, "/jobs?open=true")).toEqual([coming.id]);
    expect(await ids(manager, `/jobs?open=false&buildingId=${buildingId}`)).toEqual([
      done.id,
    ]);
    expect(await ids(pat, "/jobs?open=true&status=completed")).toEqual([]);
    const ofQuote = `/jobs?quoteId=${done.quoteId}`;
    expect(await ids(manager, `${ofQuote}&buildingId=${buildingId}`)).toEqual([done.id]);
    expect(await ids(manager, ofQuote)).toEqual([]);
  });

  it("mine=true returns only the caller's own provider profile", async () => {
    expect(await ids(pat, "/providers?mine=true")).toEqual([provider.id]);
    for (const person of [olga, manager, admin])
      expect(await ids(person, "/providers?mine=true")).toEqual([]);
  });

  it("`hidden=true` lists a listing that awaits moderation only for users who can approve it", async () => {
    const description = "You stupid idiots, I will kill you.";
    const rude = await market.ok(
      201,
      rest.as(pat).post("/listings", { ...WINDOW_CLEANING, description }),
    );
    const path = "/listings?hidden=true";
    await rest.settled();
    expect((await ids(manager, path)).length).toBeGreaterThan(0);
    for (const asked of [path, `${path}&buildingId=${buildingId}`]) {
      for (const person of [manager, admin])
        expect(await ids(person, asked)).toEqual([rude.id]);
      for (const person of [olga, other.manager])
        expect(await ids(person, asked)).toEqual([]);
    }
    await market.ok(200, rest.as(manager).post(`/listings/${rude.id}/approve`));
    expect(await ids(manager, path)).toEqual([]);
  });

  it("looking up buildings by id returns only those that are publicly searchable", async () => {
    const path = `/buildings/search?ids=${buildingId},${other.buildingId}`;
    expect(await ids(pat, path)).toEqual([buildingId, other.buildingId]);
    await market.ok(
      200,
      rest.as(other.manager).patch(`/buildings/${other.buildingId}`, { findable: false }),
    );
    expect(await ids(pat, path)).toEqual([buildingId]);
    expect(await ids(pat, "/buildings/search")).toEqual([]);
  });
});

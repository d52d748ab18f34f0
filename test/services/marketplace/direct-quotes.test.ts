/** Tests direct quote requests to a firm's own tradespeople, who have no public listing. */
import { expect, it } from "@jest/globals";
import { newId, UnavailableError } from "#backbone/basics";
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import type { Actor } from "#shared/actor";
import schema from "../../../services/marketplace/marketplace.service.ts";
import { newActor, newUser } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const buildingId = newId();
const [stranger, admin] = [newUser(), newActor("admin")];
const market = await setUpService(schema, {
  answers: {
    "billing.currenciesOf": { currencies: [{ buildingId, currency: "EUR" }] },
    "iam.hasRole": ({ userId, roles }) => ({
      allowed:
        userId === admin.userId ||
        (userId !== stranger.userId && roles.includes("provider")),
    }),
    "iam.userExists": { exists: true, displayName: "Pipe & Son", email: null },
  },
});
const asManager = market.as(newActor("manager", buildingId));
const requestQuote = ({ userId }: Actor, more = {}) =>
  asManager("marketplace.createDirectQuote", {
    id: buildingId,
    userId,
    title: "A leak",
    description: "In the cellar.",
    ...more,
  });

it("concurrent direct quote requests create one provider profile, and accepting an offer with later payment books the job", async () => {
  const pat = newActor("provider", buildingId);
  const [{ id, providerId, listingId, requestId }, second] = await Promise.all([
    requestQuote(pat),
    requestQuote(pat),
  ]);
  expect(second).toMatchObject({
    providerId,
    providerName: "Pipe & Son",
    title: "A leak",
  });
  await expect(requestQuote(pat, { requestId })).rejects.toMatchObject({ status: 409 });
  expect(await market.as(pat)("marketplace.getListing", { id: listingId })).toMatchObject(
    { status: "closed" },
  );
  expect((await asManager("marketplace.listListings", { buildingId })).items).toEqual([]);
  await market.as(pat)("marketplace.makeOffer", {
    id,
    lines: buildOfferLines(8_000),
    ...buildWorkSlot(market.clock(), 48),
  });
  const { jobId } = await asManager("marketplace.acceptQuote", {
    id,
    offerVersion: 1,
    onAccount: true,
  });
  expect(await market.published("job.status_changed", { jobId })).toMatchObject([
    { to: "booked" },
  ]);
});

it("a direct quote request marks the provider's unfinished profile as verified, for the requesting building only", async () => {
  const pat = newActor("provider", buildingId);
  const { id } = await market.as(pat)("marketplace.createProvider", {
    name: "Bright",
    categories: ["cleaning"],
    buildingIds: [newId()],
  });
  expect(await requestQuote(pat)).toMatchObject({
    providerId: id,
    providerName: "Bright",
  });
  expect(await market.as(pat)("marketplace.getProvider", { id })).toMatchObject({
    status: "verified",
    admittedIds: [buildingId],
  });
});

it("rejects a direct request to a user who is not an invited provider, or who is suspended", async () => {
  for (const person of [stranger, admin])
    await expect(requestQuote(person)).rejects.toMatchObject({
      code: "PROVIDER_NOT_ADMITTED",
    });
  const pat = newActor("provider", buildingId);
  await asManager("marketplace.suspendProvider", {
    id: (await requestQuote(pat)).providerId,
    reason: "No insurance.",
  });
  await expect(requestQuote(pat)).rejects.toMatchObject({ code: "PROVIDER_SUSPENDED" });
});

it("while billing is down, accepts a quote request only if the building's currency is known from an earlier request", async () => {
  const id = newId();
  const asManager = market.as(newActor("manager", id));
  const { userId } = newActor("provider", id);
  const request = () =>
    asManager("marketplace.createDirectQuote", {
      id,
      userId,
      title: "A leak",
      description: "In the cellar.",
    });
  const down = () => Promise.reject(new UnavailableError("billing is down."));
  const originalAnswer = market.answers["billing.currenciesOf"];

  market.answers["billing.currenciesOf"] = down;
  await expect(request()).rejects.toMatchObject({ code: "UNAVAILABLE" });
  market.answers["billing.currenciesOf"] = {
    currencies: [{ buildingId: id, currency: "UAH" }],
  };
  await request();
  market.answers["billing.currenciesOf"] = down;
  expect(await request()).toMatchObject({ currency: "UAH" });
  market.answers["billing.currenciesOf"] = originalAnswer;
});

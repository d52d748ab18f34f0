/** Tests the marketplace service: accepted offers, their payments, and listings. */
import { expect, it } from "@jest/globals";
import { newId, UnavailableError } from "#backbone/basics";
import { buildOfferLines, buildWorkSlot, WINDOW_CLEANING } from "#harness/market";
import schema from "../../../services/marketplace/marketplace.service.ts";
import { newActor, newResident, newUser } from "../../support/services/actors.ts";
import { paymentSucceeded } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";

const [buildingId, unitId] = [newId(), newId()];
const market = await setUpService(schema, {
  answers: {
    "billing.currenciesOf": { currencies: [{ buildingId, currency: "EUR" }] },
    "residency.homes": { unitIds: [unitId] },
  },
});
const ann = newResident(buildingId, unitId);
const [asAnn, asPat] = [market.as(ann), market.as(newUser())];
const provider = await asPat("marketplace.createProvider", {
  name: "Bright Windows",
  categories: ["cleaning"],
  buildingIds: [buildingId],
  email: "pat@example.com",
  business: { address: "2 Elm Street", country: "DE", taxId: "DE987654321" },
});
await asPat("marketplace.submitProvider", { id: provider.id });
await market.as(newActor("manager", buildingId))("marketplace.verifyProvider", {
  id: provider.id,
});
const listing = await asPat("marketplace.createListing", WINDOW_CLEANING);

async function acceptOffer(inHours: number): Promise<string> {
  const { id } = await asAnn("marketplace.createQuote", {
    listingId: listing.id,
    description: "Six windows.",
  });
  await asPat("marketplace.makeOffer", {
    id,
    lines: buildOfferLines(8_000),
    ...buildWorkSlot(market.clock(), inHours),
  });
  await asAnn("marketplace.acceptQuote", { id, offerVersion: 1 });
  return id;
}

it("accepting an offer publishes quote.accepted, but books no job before the payment", async () => {
  const quoteId = await acceptOffer(48);
  expect(await market.published("quote.accepted", { quoteId })).toMatchObject([
    { customerId: ann.userId, amount: 8_000, currency: "EUR" },
  ]);
  expect(await market.published("job.booked", { quoteId })).toEqual([]);
});

it("the first payment books the job, and further payments for the same quote are refused", async () => {
  const quoteId = await acceptOffer(72);
  const first = paymentSucceeded({
    subject: { type: "quote", id: quoteId },
    payerId: ann.userId,
    buildingId,
    amount: 8_000,
    currency: "EUR",
  });
  const second = { ...first, paymentId: newId() };
  await market.deliver("payment.succeeded", first);
  await market.deliver("payment.succeeded", second);
  expect(await market.published("job.booked", { quoteId })).toMatchObject([
    { paymentId: first.paymentId },
  ]);
  expect(await market.published("job.refused")).toMatchObject([
    { paymentId: second.paymentId },
  ]);
  const paymentId = newId();
  await market.call("marketplace.listPaymentUses", {
    payments: [{ paymentId, subjectId: quoteId }],
    release: true,
  });
  await market.deliver("payment.succeeded", { ...first, paymentId });
  expect(await market.published("job.refused", { isReleased: true })).toMatchObject([
    { paymentId },
  ]);
});

it("a listing can be created while billing is down, using the currency that the building used before", async () => {
  const originalAnswer = market.answers["billing.currenciesOf"];
  market.answers["billing.currenciesOf"] = () =>
    Promise.reject(new UnavailableError("billing is down."));
  const list = (more = {}) =>
    asPat("marketplace.createListing", { ...WINDOW_CLEANING, ...more });
  expect(await list()).toMatchObject({ currency: "EUR" });
  await expect(list({ currency: "UAH" })).rejects.toMatchObject({
    code: "CURRENCY_OF_ANOTHER_BUILDING",
  });
  market.answers["billing.currenciesOf"] = originalAnswer;
});

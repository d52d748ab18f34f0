/** Tests the marketplace service: accepted offers, their payments, and listings. */

import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { expect, it } from "@jest/globals";
import { newId, UnavailableError } from "#backbone/basics";
import { buildOfferLines, buildWorkSlot, WINDOW_CLEANING } from "#harness/market";
import { PNG } from "#harness/product";
import {
  MAX_UNVERIFIED_PHOTO_BYTES,
  photos,
} from "../../../services/marketplace/listings/photos.ts";
import schema from "../../../services/marketplace/marketplace.service.ts";
import {
  documentCleaning,
  photoCleaning,
} from "../../../services/marketplace/migrations/clean-files.ts";
import {
  eraseProviderTexts,
  markProviderReasons,
} from "../../../services/marketplace/migrations/erase-provider-texts.ts";
import { noteDecidedDisputes } from "../../../services/marketplace/migrations/note-decided-disputes.ts";
import { listings } from "../../../services/marketplace/repository.ts";
import { newActor, newResident, newUser } from "../../support/services/actors.ts";
import { paymentSucceeded } from "../../support/services/events.ts";
import { setUpService } from "../../support/services/service.ts";
import {
  cleanStoredFiles,
  DIRTY_PNG,
  makeDirty,
  readStoredFile,
} from "../../support/services/stored-files.ts";

const [buildingId, unitId] = [newId(), newId()];
const market = await setUpService(schema, {
  answers: {
    "billing.currenciesOf": { currencies: [{ buildingId, currency: "EUR" }] },
    "residency.homes": { unitIds: [unitId] },
    "residency.contactOf": { contact: null },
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

it.each([
  ["createPhoto", { id: listing.id }, "photos", "files", photoCleaning],
  [
    "createDocument",
    { id: provider.id, kind: "insurance" },
    "documents",
    "document_files",
    documentCleaning,
  ],
])(
  "%s stores a picture without hidden data, and a migration cleans an earlier one",
  async (action, params, collection, bucket, cleaning) => {
    const { id } = await asPat(
      `marketplace.${action}`,
      { ...params, name: "a.png", sha256: hash("sha256", DIRTY_PNG) },
      { stream: Readable.from([DIRTY_PNG]) },
    );
    const read = async () => [
      await readStoredFile(market, id, bucket),
      await market.db.collection(collection).findOne({ _id: id }),
    ];
    const cleaned = [PNG, { bytes: PNG.length, sha256: hash("sha256", PNG) }];
    expect(await read()).toMatchObject(cleaned);
    await makeDirty(market, collection, id, { bucket });
    await cleanStoredFiles(market, "marketplace", cleaning);
    expect(await read()).toMatchObject(cleaned);
    await market.db.collection(collection).deleteOne({ _id: id });
  },
);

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

it.each([
  ["before it was paid", 240, false],
  ["after it was paid", 264, true],
])(
  "a job that was cancelled %s shows the provider's contact details only if it had been booked",
  async (_, inHours, isPaid) => {
    const quoteId = await acceptOffer(inHours);
    const { jobId: id } = await asAnn("marketplace.getQuote", { id: quoteId });
    const payment = paymentSucceeded({
      subject: { type: "quote", id: quoteId },
      payerId: ann.userId,
      buildingId,
      amount: 8_000,
      currency: "EUR",
    });
    await market.db
      .collection("work")
      .updateOne({ _id: id }, { $set: { paymentId: payment.paymentId } });
    if (isPaid) await market.deliver("payment.succeeded", payment);
    await asAnn("marketplace.transitionJob", { id, to: "cancelled" });
    const { contact } = await asAnn("marketplace.getJob", { id });
    expect(contact?.email).toBe(isPaid ? "pat@example.com" : undefined);
  },
);

async function applyWithDraft() {
  const applicant = newUser();
  const asApplicant = market.as(applicant);
  const { id: providerId } = await asApplicant("marketplace.createProvider", {
    name: "Quick Panes",
    categories: ["cleaning"],
    buildingIds: [buildingId],
  });
  const draft = {
    ...WINDOW_CLEANING,
    currency: "EUR",
    area: "Elm Street",
    status: "draft",
  };
  const { id } = await asApplicant("marketplace.createListing", draft);
  return { applicant, asApplicant, providerId, id };
}

it("limits the total size of photos only while a provider is not verified", async () => {
  const { asApplicant, providerId, id } = await applyWithDraft();
  const upload = (send, listingId) =>
    send(
      "marketplace.createPhoto",
      { id: listingId, name: "a.png", sha256: "a".repeat(64) },
      { stream: Readable.from([PNG]) },
    );
  await upload(asApplicant, id);
  for (const ownerId of [providerId, provider.id])
    await photos(market.db).insertOne({
      _id: newId(),
      listingId: newId(),
      providerId: ownerId,
      bytes: MAX_UNVERIFIED_PHOTO_BYTES,
    });
  await expect(upload(asApplicant, id)).rejects.toMatchObject({
    code: "PHOTOS_TOO_MANY",
    message: expect.stringContaining("250 MiB"),
  });
  expect(await upload(asPat, listing.id)).toMatchObject({ name: "a.png" });
});

it("a migration erases the listings that release 1.7.0 kept of a deleted provider, and no others", async () => {
  const { applicant, id } = await applyWithDraft();
  const { userId } = applicant;
  await market.deliver("user.deleted", { userId, version: 2 });
  const texts = {
    title: "Panes",
    description: "By Quentin.",
    area: "Elm Street",
    providerName: "Quick Panes",
  };
  await listings(market.db).updateOne({ _id: id }, { $set: { ...texts, userId } });
  await eraseProviderTexts(market.db);
  expect(await listings(market.db).findOne({ _id: id })).toMatchObject({
    title: "",
    description: "",
    area: "",
    providerName: "",
    userId: null,
  });
  expect(await asAnn("marketplace.getListing", { id: listing.id })).toMatchObject({
    title: WINDOW_CLEANING.title,
  });
});

it("a deleted provider's job keeps a reason that somebody else has given", async () => {
  const { jobId: id } = await asAnn("marketplace.getQuote", {
    id: await acceptOffer(288),
  });
  await asAnn("marketplace.transitionJob", { id, to: "cancelled", reason: "I am away." });
  const jobs = market.db.collection("work");
  const { isProviderReason: _, ...job } = await jobs.findOne({ _id: id });
  const oldJobs = [newId(), null].map((actorId) => ({
    ...job,
    _id: newId(),
    quoteId: newId(),
    forBuilding: true,
    providerUserId: null,
    actorId,
  }));
  await jobs.insertMany(oldJobs.map(({ actorId: _, ...oldJob }) => oldJob));
  await market.db.collection("order_history").insertMany(
    oldJobs.map(({ quoteId, actorId }) => ({
      _id: newId(),
      quoteId,
      step: "cancelled",
      actorId,
    })),
  );
  await jobs.updateOne({ _id: id }, { $set: { providerUserId: null } });
  await eraseProviderTexts(market.db);
  const readReason = async ({ _id }) => (await jobs.findOne({ _id })).reason;
  expect(await Promise.all([job, ...oldJobs].map(readReason))).toEqual([
    "I am away.",
    "I am away.",
    null,
  ]);
  const unknownAuthor = {
    ...job,
    _id: newId(),
    quoteId: newId(),
    providerUserId: newId(),
  };
  await jobs.insertOne(unknownAuthor);
  await markProviderReasons(market.db);
  await market.deliver("user.deleted", {
    userId: unknownAuthor.providerUserId,
    version: 2,
  });
  expect(await readReason(unknownAuthor)).toBeNull();
  expect(await jobs.findOne({ _id: id })).toMatchObject({ isProviderReason: false });
});

it.each([
  ["a decided one", 360, "JOB_STEP_ILLEGAL"],
  ["none", 384, undefined],
])(
  "after a migration, a job of 1.9.0 allows only its first dispute (it has %s)",
  async (_, inHours, code) => {
    const quoteId = await acceptOffer(inHours);
    const subject = { type: "quote", id: quoteId };
    await market.deliver(
      "payment.succeeded",
      paymentSucceeded({
        subject,
        payerId: ann.userId,
        buildingId,
        amount: 8_000,
        currency: "EUR",
      }),
    );
    const { jobId: id } = await asAnn("marketplace.getQuote", { id: quoteId });
    const step = (as, to) =>
      as("marketplace.transitionJob", { id, to, reason: "Streaks." });
    await step(asPat, "delivered");
    if (code) await step(asAnn, "disputed");
    await step(code ? market.as(newActor("manager", buildingId)) : asAnn, "completed");
    await market.db
      .collection("work")
      .updateOne({ _id: id }, { $unset: { decidedAt: "" } });
    await noteDecidedDisputes(market.db);
    expect((await step(asAnn, "disputed").catch((error) => error)).code).toBe(code);
  },
);

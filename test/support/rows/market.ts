/** The marketplace's rows of the authorization matrix. */

import { newId } from "#backbone/basics";
import { buildWorkSlot, WINDOW_CLEANING } from "#harness/market";
import type { MatrixFixture } from "#harness/matrix";
import { type Body, type Person, PNG } from "#harness/product";
import { waitFor } from "#harness/waits";
import { ADMIN, building, failingWith, MANAGER, type Outcomes, SELF } from "./row.ts";

interface Firm {
  person: Person;
  providerId: string;
  listingId: string;
}
const firms = new Map<string, Promise<Firm>>();

/** Creates a provider of building A once per name. All but "applicant" are verified and have a listing. */
async function firmOf(house: MatrixFixture, name: string): Promise<Firm> {
  const { rest, admin, buildingId } = house;
  const found = async (): Promise<Firm> => {
    const person = await rest.newPerson(admin, `${name}-${newId().slice(-12)}`);
    const profile = { name, categories: ["cleaning"], buildingIds: [buildingId] };
    const { body } = await rest.ok(201, rest.as(person).post("/providers", profile));
    await rest.ok(200, rest.as(person).post(`/providers/${body.id}/submit`));
    if (name === "applicant") return { person, providerId: body.id, listingId: "" };
    await rest.ok(200, rest.as(admin).post(`/providers/${body.id}/verify`));
    await rest.ok(
      200,
      rest.as(admin).post(`/providers/${body.id}/admit`, { buildingId }),
    );
    const listing = await rest.ok(
      201,
      rest.as(person).post("/listings", WINDOW_CLEANING),
    );
    return { person, providerId: body.id, listingId: listing.body.id };
  };
  const known = firms.get(name) ?? found();
  firms.set(name, known);
  return known;
}

const provider = async (house: MatrixFixture) => ({
  id: (await firmOf(house, "firm")).providerId,
});
const listing = async (house: MatrixFixture) => ({
  id: (await firmOf(house, "firm")).listingId,
});
/** These three helpers restore the provider's state, because the previous caller may have changed it. */
const suspended = async (house: MatrixFixture) => {
  const { providerId: id } = await firmOf(house, "other");
  await house.rest.as(house.admin).post(`/providers/${id}/suspend`, { reason: "So." });
  return { id };
};
const verified = async (house: MatrixFixture) => {
  const { providerId: id } = await firmOf(house, "other");
  await house.rest.as(house.admin).post(`/providers/${id}/verify`);
  return { id, reason: "So." };
};
const waiting = async (house: MatrixFixture) => {
  const { person, providerId: id } = await firmOf(house, "applicant");
  await house.rest.as(person).post(`/providers/${id}/submit`);
  return { id, reason: "So." };
};

/** residentA asks for the quote. */
async function quote(house: MatrixFixture): Promise<Body> {
  const { listingId } = await firmOf(house, "firm");
  const asked = house.as("residentA").post("/quotes", { listingId, description: "Six." });
  return (await house.rest.ok(201, asked)).body;
}
let days = 1;
const offered = async (house: MatrixFixture) => {
  const [{ id }, { person }] = [await quote(house), await firmOf(house, "firm")];
  const offer = {
    lines: [{ text: "Work", amount: 100 }],
    ...buildWorkSlot(new Date(), 24 * ++days),
  };
  await house.rest.ok(200, house.rest.as(person).post(`/quotes/${id}/offers`, offer));
  return { id };
};
/** managerA orders it for the building. */
async function orderedOnAccount(house: MatrixFixture) {
  const { rest, buildingId } = house;
  const [manager, { listingId, person }] = [
    house.as("managerA"),
    await firmOf(house, "firm"),
  ];
  const asked = manager.post("/quotes", { listingId, buildingId, description: "Six." });
  const { id } = (await rest.ok(201, asked)).body;
  const offer = {
    lines: [{ text: "Work", amount: 100 }],
    ...buildWorkSlot(new Date(), 24 * ++days),
  };
  await rest.ok(200, rest.as(person).post(`/quotes/${id}/offers`, offer));
  const order = manager.post(`/quotes/${id}/accept`, {
    offerVersion: 1,
    onAccount: true,
  });
  const { jobId } = (await rest.ok(200, order)).body;
  await waitFor(
    async () =>
      (await manager.get(`/buildings/${buildingId}/job-bills`)).body.items.some(
        (bill: Body) => bill.id === jobId,
      ),
    { message: "the bill of the job" },
  );
  return { id: jobId };
}
/** The job is not paid yet. */
const job = async (house: MatrixFixture) => {
  const { id } = await offered(house);
  return {
    id: (await house.as("residentA").post(`/quotes/${id}/accept`, { offerVersion: 1 }))
      .body.jobId,
  };
};
/** A document is visible only to its provider and to those who decide on the provider. */
const document = async (house: MatrixFixture) => {
  const { person, providerId: id } = await firmOf(house, "firm");
  const path = `/providers/${id}/documents?kind=insurance`;
  const made = await house.rest.ok(201, house.rest.as(person).call("POST", path, PNG));
  const { id: documentId } = made.body;
  return { id, documentId };
};
const photo = async (house: MatrixFixture) => {
  const { person, listingId: id } = await firmOf(house, "firm");
  const made = await house.rest
    .as(person)
    .call("POST", `/listings/${id}/photos?name=a.png`, PNG);
  const { id: photoId = newId(), url = "" } = made.body;
  return { id, photoId, token: url.split("/").at(-1) };
};
const inBuilding = ({ buildingId }: MatrixFixture) => ({ buildingId });

/** Residents and staff of the building are allowed. */
const NEIGHBOUR: Outcomes = {
  ok: ["residentA", "staffA", "managerA", "admin"],
  others: 404,
};
/** No caller is the owner, so those who can see the object get 403. */
const OWNER: Outcomes = { 404: ["residentB", "managerB", "provider"], others: 403 };
/** residentA is the quote's customer. */
const CUSTOMER: Outcomes = { ok: ["residentA"], others: 404 };
const PARTY: Outcomes = { ok: ["residentA", "managerA", "admin"], others: 404 };
const NO_RUN = {
  gets: { 404: ["managerA", "managerB", "admin"], others: 403 },
  asks: () => ({ id: newId() }),
};

export const marketRows = {
  "marketplace.marketplaceState": { gets: ADMIN },
  "marketplace.createProvider": {
    gets: SELF,
    ends: true as const,
    asks: ({ buildingId }: MatrixFixture) => ({
      name: "New",
      categories: ["other"],
      buildingIds: [buildingId],
    }),
  },
  "marketplace.listProviders": { gets: NEIGHBOUR, asks: inBuilding },
  "marketplace.getProvider": { gets: NEIGHBOUR, asks: provider },
  "marketplace.updateProvider": {
    gets: OWNER,
    asks: async (house: MatrixFixture) => ({
      ...(await provider(house)),
      description: "Better.",
    }),
  },
  "marketplace.submitProvider": { gets: OWNER, asks: provider },
  "marketplace.verifyProvider": { gets: MANAGER, asks: suspended },
  "marketplace.rejectProvider": { gets: MANAGER, asks: waiting },
  "marketplace.suspendProvider": { gets: MANAGER, asks: verified },
  "marketplace.admitProvider": {
    gets: MANAGER,
    asks: async (house: MatrixFixture) => ({
      ...inBuilding(house),
      id: (await verified(house)).id,
    }),
  },
  "marketplace.dismissProvider": {
    gets: MANAGER,
    asks: async (house: MatrixFixture) => ({
      ...inBuilding(house),
      id: (await verified(house)).id,
    }),
  },
  "marketplace.createDocument": {
    gets: { 403: ["managerA", "admin"], others: 404 },
    asks: async (house: MatrixFixture) => ({
      ...(await provider(house)),
      kind: "insurance",
      file: PNG,
    }),
  },
  "marketplace.listDocuments": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: provider,
  },
  "marketplace.getDocument": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: document,
  },
  "marketplace.deleteDocument": {
    gets: { 403: ["managerA", "admin"], others: 404 },
    asks: document,
  },
  "marketplace.getPlace": {
    gets: { ok: ["residentA", "staffA", "managerA", "provider", "admin"], others: 404 },
    asks: building,
  },
  "marketplace.updatePlace": {
    gets: MANAGER,
    asks: (house: MatrixFixture) => ({ ...building(house), commissionRate: 900 }),
  },
  // No caller has a provider's profile.
  "marketplace.createListing": {
    gets: failingWith(409, SELF),
    asks: () => WINDOW_CLEANING,
  },
  "marketplace.listListings": { gets: NEIGHBOUR, asks: inBuilding },
  "marketplace.getListing": { gets: NEIGHBOUR, asks: listing },
  "marketplace.updateListing": {
    gets: OWNER,
    asks: async (house: MatrixFixture) => ({ ...(await listing(house)), priceFrom: 1 }),
  },
  "marketplace.createPhoto": {
    gets: OWNER,
    asks: async (house: MatrixFixture) => ({
      ...(await listing(house)),
      name: "a.png",
      file: PNG,
    }),
  },
  "marketplace.listPhotos": { gets: NEIGHBOUR, asks: listing },
  "marketplace.deletePhoto": { gets: OWNER, asks: photo },
  "marketplace.openPhoto": { gets: "public", asks: photo },
  "marketplace.approveListing": { gets: MANAGER, asks: listing },
  "marketplace.approveReview": {
    gets: { 404: ["managerA", "managerB", "admin"], others: 403 },
    asks: () => ({ id: newId() }),
  },
  "marketplace.createQuote": {
    gets: NEIGHBOUR,
    asks: async (house: MatrixFixture) => ({
      listingId: (await listing(house)).id,
      buildingId: house.buildingId,
      description: "Six.",
    }),
  },
  "marketplace.createDirectQuote": {
    gets: MANAGER,
    asks: async (house: MatrixFixture) => {
      const { person } = await firmOf(house, "firm");
      await house.rest.settled();
      return {
        ...building(house),
        userId: person.id,
        title: "Windows",
        description: "Six.",
      };
    },
  },
  "marketplace.listQuotePhotos": {
    gets: CUSTOMER,
    asks: async (house: MatrixFixture) => ({ id: (await quote(house)).id }),
  },
  "marketplace.listQuotes": { gets: SELF },
  "marketplace.getQuote": {
    gets: CUSTOMER,
    asks: async (house: MatrixFixture) => ({ id: (await quote(house)).id }),
  },
  "marketplace.makeOffer": {
    gets: failingWith(403, CUSTOMER),
    asks: async (house: MatrixFixture) => ({
      id: (await quote(house)).id,
      lines: [{ text: "Work", amount: 100 }],
      ...buildWorkSlot(new Date()),
    }),
  },
  "marketplace.counterQuote": {
    gets: CUSTOMER,
    asks: async (house: MatrixFixture) => ({ ...(await offered(house)), amount: 90 }),
  },
  "marketplace.acceptQuote": {
    gets: CUSTOMER,
    asks: async (house: MatrixFixture) => ({
      ...(await offered(house)),
      offerVersion: 1,
    }),
  },
  "marketplace.declineQuote": { gets: CUSTOMER, asks: offered },
  "marketplace.withdrawQuote": { gets: CUSTOMER, asks: offered },
  "marketplace.listJobs": {
    gets: { ok: ["managerA", "admin"], others: 404 },
    asks: inBuilding,
  },
  "marketplace.getJob": { gets: PARTY, asks: job },
  "marketplace.transitionJob": {
    gets: { ok: ["residentA"], 409: ["managerA", "admin"], others: 404 },
    asks: async (house: MatrixFixture) => ({ ...(await job(house)), to: "cancelled" }),
  },
  "marketplace.answerJobDispute": {
    gets: { 409: ["residentA", "managerA", "admin"], others: 404 },
    asks: async (house: MatrixFixture) => ({ ...(await job(house)), text: "I came." }),
  },
  // The job is not paid yet.
  "marketplace.moveJob": {
    gets: { 409: ["residentA", "managerA", "admin"], others: 404 },
    asks: async (house: MatrixFixture) => ({
      ...(await job(house)),
      ...buildWorkSlot(new Date()),
    }),
  },
  "marketplace.previewJobCancellation": {
    gets: { ok: ["residentA"], 409: ["managerA", "admin"], others: 404 },
    asks: job,
  },
  "marketplace.createReview": {
    gets: { 403: ["managerA", "admin"], 409: ["residentA"], others: 404 },
    asks: async (house: MatrixFixture) => ({ ...(await job(house)), stars: 5 }),
  },
  "marketplace.listJobReviews": { gets: PARTY, asks: job },
  "marketplace.listProviderReviews": { gets: NEIGHBOUR, asks: provider },
  "billing.getPayoutAccount": { gets: failingWith(404, SELF) },
  "billing.putPayoutAccount": {
    gets: SELF,
    asks: () => ({ holder: "Pat", iban: "DE89370400440532013000" }),
  },
  "billing.listEarnings": { gets: SELF },
  "billing.exportEarnings": { gets: SELF },
  "billing.printEarnings": { gets: SELF },
  "billing.createPayoutRun": { gets: failingWith(409, MANAGER), asks: building },
  "billing.listJobBills": { gets: MANAGER, asks: building },
  "billing.listJobBillDebits": { gets: MANAGER, asks: orderedOnAccount },
  "billing.clearProviderDebt": {
    ...NO_RUN,
    asks: () => ({ id: newId(), outcome: "repaid" }),
  },
  // Nothing is owed for it yet.
  "billing.settleJobBill": {
    gets: failingWith(409, MANAGER),
    asks: orderedOnAccount,
  },
  "billing.reopenJobBill": {
    gets: failingWith(409, MANAGER),
    asks: orderedOnAccount,
  },
  "billing.previewPayoutRun": { gets: MANAGER, asks: building },
  "billing.listPayoutRuns": { gets: MANAGER, asks: building },
  "billing.getPayoutRun": NO_RUN,
  "billing.getPayoutRunXml": NO_RUN,
  "billing.getPayoutRunCsv": NO_RUN,
};

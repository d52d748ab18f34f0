/** A marketplace fixture: a verified provider with a listing, and residents who request quotes. */
import { newId } from "#backbone/basics";
import type { World } from "./cluster.ts";
import type { PaymentClient } from "./paying.ts";
import type { ApiResponse, Body, Person, Rest } from "./product.ts";
import { waitFor } from "./waits.ts";

const QUARTER_HOUR_MS = 15 * 60_000;
const HOUR_MS = 4 * QUARTER_HOUR_MS;

/** Returns a time slot that starts on a quarter hour, at least `inHours` hours after `now`. */
export const buildWorkSlot = (now: Date, inHours = 48, hours = 2) => {
  const from =
    (Math.floor(now.getTime() / QUARTER_HOUR_MS) + 1) * QUARTER_HOUR_MS +
    inHours * HOUR_MS;
  return {
    from: new Date(from).toISOString(),
    to: new Date(from + hours * HOUR_MS).toISOString(),
  };
};

export const WINDOW_CLEANING = {
  title: "Windows cleaned",
  description: "Frames and panes, inside and outside.",
  category: "cleaning",
  priceFrom: 5_000,
};
export const buildOfferLines = (amount: number) => [{ text: "Six windows", amount }];

export class Market {
  readonly rest: Rest;
  readonly till: Pick<PaymentClient, "payFor">;
  constructor(paymentClient: PaymentClient) {
    this.rest = paymentClient.rest;
    this.till = paymentClient;
  }

  ok = async (status: number, response: Promise<ApiResponse>): Promise<Body> =>
    (await this.rest.ok(status, response)).body;

  /** Creates a provider, verified by the manager, with one listing. */
  async provider(
    person: Person,
    manager: Person,
    buildingId: string,
    name = "Bright Windows",
  ) {
    const [providerClient, managerClient] = [this.rest.as(person), this.rest.as(manager)];
    const profile = {
      name,
      categories: ["cleaning"],
      buildingIds: [buildingId],
      email: `${name.length}@bright.example`,
      business: { address: "Elm Street 2", country: "DE", taxId: "DE987654321" },
    };
    const { id } = await this.ok(201, providerClient.post("/providers", profile));
    await this.ok(200, providerClient.post(`/providers/${id}/submit`));
    const provider = await this.ok(200, managerClient.post(`/providers/${id}/verify`));
    const listing = await this.ok(201, providerClient.post("/listings", WINDOW_CLEANING));
    return { provider, listing };
  }

  /**
   * Inserts `count` copies of a listing and of its provider directly into the database. The copies have no user
   * accounts.
   */
  async twins(
    { client, env }: World,
    listingId: string,
    count: number,
  ): Promise<{ id: string }[]> {
    const db = client.db(`${env.DB_PREFIX}_marketplace`);
    const listing = await db.collection<Body>("listings").findOne({ _id: listingId });
    const provider = await db
      .collection<Body>("providers")
      .findOne({ _id: listing.providerId });
    const ids = Array.from({ length: count }, () => ({
      id: newId(),
      providerId: newId(),
      userId: newId(),
    }));
    await db
      .collection<Body>("providers")
      .insertMany(
        ids.map(({ providerId: _id, userId }) => ({ ...provider, _id, userId })),
      );
    await db
      .collection<Body>("listings")
      .insertMany(
        ids.map(({ id: _id, ...providerIds }) => ({ ...listing, _id, ...providerIds })),
      );
    return ids;
  }

  /** Inserts `count` copies of a quote, each with its own request id. */
  async copies(
    { client, env }: World,
    quoteId: string,
    count: number,
  ): Promise<string[]> {
    const quotes = client.db(`${env.DB_PREFIX}_marketplace`).collection<Body>("quotes");
    const quote = await quotes.findOne({ _id: quoteId });
    const ids = Array.from({ length: count }, newId);
    await quotes.insertMany(ids.map((_id) => ({ ...quote, _id, requestId: _id })));
    return ids;
  }

  request = (
    person: Person,
    listing: Body,
    overrides: object = {},
  ): Promise<ApiResponse> =>
    this.rest.as(person).post("/quotes", {
      listingId: listing.id,
      description: "Six windows.",
      ...overrides,
    });

  /**
   * Requests a quote as the customer, and makes an offer as the provider. Returns the quote, which now awaits the
   * customer's answer.
   */
  async offered(
    customer: Person,
    provider: Person,
    listing: Body,
    time: object,
    amount = 8_000,
  ): Promise<Body> {
    const { id } = await this.ok(201, this.request(customer, listing));
    return this.ok(
      200,
      this.rest
        .as(provider)
        .post(`/quotes/${id}/offers`, { lines: buildOfferLines(amount), ...time }),
    );
  }

  accept = (person: Person, quote: Body, offerVersion = 1): Promise<ApiResponse> =>
    this.rest.as(person).post(`/quotes/${quote.id}/accept`, { offerVersion });

  job = async (person: Person, id: string): Promise<Body> =>
    this.ok(200, this.rest.as(person).get(`/jobs/${id}`));

  /**
   * Pays for the quote on the payment provider's checkout page.
   * @returns the payment's id
   */
  paid = (customer: Person, { quoteId }: Body): Promise<string> =>
    this.till.payFor(customer, quoteId);

  becomes = (person: Person, jobId: string, status: string): Promise<Body> =>
    waitFor(
      async () => {
        const job = await this.job(person, jobId);
        return job.status === status ? job : undefined;
      },
      { message: `the job to be ${status}` },
    );

  /** Creates a job that is accepted, paid and booked. */
  async booked(
    customer: Person,
    provider: Person,
    listing: Body,
    time: object,
    amount = 8_000,
  ): Promise<Body> {
    const quote = await this.offered(customer, provider, listing, time, amount);
    const { jobId } = await this.ok(200, this.accept(customer, quote));
    await this.paid(customer, { quoteId: quote.id });
    return this.becomes(customer, jobId, "booked");
  }

  /** Waits until billing has created the job's payment. */
  payable = (person: Person, jobId: string): Promise<Body> =>
    waitFor(
      async () => {
        const job = await this.job(person, jobId);
        return job.paymentId === null ? undefined : job;
      },
      { message: "a payment for the job" },
    );

  step = (
    person: Person,
    jobId: string,
    to: string,
    reason?: string,
  ): Promise<ApiResponse> =>
    this.rest
      .as(person)
      .post(`/jobs/${jobId}/transitions`, { to, ...(reason && { reason }) });

  async completed(customer: Person, provider: Person, jobId: string): Promise<Body> {
    await this.ok(200, this.step(provider, jobId, "delivered"));
    return this.ok(200, this.step(customer, jobId, "completed"));
  }
}

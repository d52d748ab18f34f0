/** A marketplace fixture: a verified provider with a listing, and residents who request quotes. */
import { newId } from "#backbone/basics";
import type { World } from "./cluster.ts";
import type { Till } from "./paying.ts";
import type { Answer, Body, Person, Rest } from "./product.ts";
import { waitFor } from "./waits.ts";

const QUARTER = 15 * 60_000;
const HOUR = 4 * QUARTER;

/** A time slot that starts on a quarter hour, at least `inHours` from now. */
export const workTime = (now: Date, inHours = 48, hours = 2) => {
  const from = (Math.floor(now.getTime() / QUARTER) + 1) * QUARTER + inHours * HOUR;
  return {
    from: new Date(from).toISOString(),
    to: new Date(from + hours * HOUR).toISOString(),
  };
};

export const WINDOWS = {
  title: "Windows cleaned",
  description: "Frames and panes, inside and outside.",
  category: "cleaning",
  priceFrom: 5_000,
};
export const line = (amount: number) => [{ text: "Six windows", amount }];

export class Market {
  readonly rest: Rest;
  readonly till: Pick<Till, "payFor">;
  constructor(till: Till) {
    this.rest = till.rest;
    this.till = till;
  }

  ok = async (status: number, answer: Promise<Answer>): Promise<Body> =>
    (await this.rest.ok(status, answer)).body;

  /** Creates a provider, verified by the manager, with one listing. */
  async provider(
    person: Person,
    manager: Person,
    buildingId: string,
    name = "Bright Windows",
  ) {
    const [own, judge] = [this.rest.as(person), this.rest.as(manager)];
    const profile = {
      name,
      categories: ["cleaning"],
      buildingIds: [buildingId],
      email: `${name.length}@bright.example`,
      business: { address: "Elm Street 2", country: "DE", taxId: "DE987654321" },
    };
    const { id } = await this.ok(201, own.post("/providers", profile));
    await this.ok(200, own.post(`/providers/${id}/submit`));
    const provider = await this.ok(200, judge.post(`/providers/${id}/verify`));
    const listing = await this.ok(201, own.post("/listings", WINDOWS));
    return { provider, listing };
  }

  /** More providers with the same listing, without accounts. */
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
      .insertMany(ids.map(({ id: _id, ...of }) => ({ ...listing, _id, ...of })));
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

  request = (person: Person, listing: Body, more: object = {}): Promise<Answer> =>
    this.rest
      .as(person)
      .post("/quotes", { listingId: listing.id, description: "Six windows.", ...more });

  /** An offer that waits for the customer. */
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
        .post(`/quotes/${id}/offers`, { lines: line(amount), ...time }),
    );
  }

  accept = (person: Person, quote: Body, offerVersion = 1): Promise<Answer> =>
    this.rest.as(person).post(`/quotes/${quote.id}/accept`, { offerVersion });

  job = async (person: Person, id: string): Promise<Body> =>
    this.ok(200, this.rest.as(person).get(`/jobs/${id}`));

  /** Pays on the payment provider's checkout page. @returns the payment's id */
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

  step = (person: Person, jobId: string, to: string, reason?: string): Promise<Answer> =>
    this.rest
      .as(person)
      .post(`/jobs/${jobId}/transitions`, { to, ...(reason && { reason }) });

  async completed(customer: Person, provider: Person, jobId: string): Promise<Body> {
    await this.ok(200, this.step(provider, jobId, "delivered"));
    return this.ok(200, this.step(customer, jobId, "completed"));
  }
}

/** A simulated customer who repeatedly requests a quote, accepts the offer and pays, then cancels or completes the job. */
import { CARD } from "#harness/paying";
import type { BuildingFixture } from "./fixture.ts";
import { SimulatedUser } from "./simulated-user.ts";

const HOUR_MS = 3_600_000;
/** The first job is booked this many hours ahead, so that no job starts during the run. */
const LEAD_HOURS = 48;

export class QuoteCustomer extends SimulatedUser {
  readonly #fixture: BuildingFixture;
  readonly #firstHour = Math.ceil(Date.now() / HOUR_MS) + LEAD_HOURS;
  #startedCount = 0;
  #completedCount = 0;
  #cancelledCount = 0;

  constructor(fixture: BuildingFixture, getUrl: () => string) {
    super(fixture, getUrl);
    this.#fixture = fixture;
    this.repeatAction(() => this.#orderJob(this.#startedCount++));
  }

  get summary(): string {
    return `${this.#completedCount} of ${this.#startedCount} jobs done, ${this.#cancelledCount} called off`;
  }

  async #orderJob(n: number): Promise<void> {
    const { listing, tradesperson } = this.#fixture;
    const keyHeader = (verb: string) => ({
      "idempotency-key": `${verb}-${listing.id}-${n}`,
    });
    const quoteRequest = {
      listingId: listing.id,
      description: `Windows, the ${n}th time.`,
    };
    const quote = await this.sendWithRetries((rest) =>
      rest.post("/quotes", quoteRequest, keyHeader("ask")),
    );
    if (quote?.status !== 201) return;
    const path = `/quotes/${quote.body.id}`;
    const [from, to] = [n, n + 1].map((hour) =>
      new Date((this.#firstHour + hour) * HOUR_MS).toISOString(),
    );
    const offer = { lines: [{ text: "Six windows", amount: 8_000 }], from, to };
    await this.sendWithRetries(
      (rest) => rest.post(`${path}/offers`, offer, keyHeader("offer")),
      tradesperson,
    );
    const accepted = await this.sendWithRetries((rest) =>
      rest.post(`${path}/accept`, { offerVersion: 1 }, keyHeader("accept")),
    );
    if (accepted?.status !== 200) return;
    const payUrl = await this.fetchPayUrl(quote.body.id);
    if (payUrl === undefined) return;
    await fetch(payUrl, {
      method: "POST",
      body: new URLSearchParams({ number: CARD.good, do: "pay" }),
    });
    await this.#finishJob(accepted.body.jobId, n);
  }

  async #finishJob(jobId: string, n: number): Promise<void> {
    const jobResponse = await this.sendWithRetries(async (rest) => {
      const response = await rest.get(`/jobs/${jobId}`);
      return response.body?.status === "payment_pending"
        ? { ...response, status: 503 }
        : response;
    });
    if (jobResponse?.body.status !== "booked") return;
    const changeStatus = (to: string, person = this.#fixture.resident) =>
      this.sendWithRetries(
        (rest) =>
          rest.post(
            `/jobs/${jobId}/transitions`,
            { to },
            { "idempotency-key": `${to}-${jobId}` },
          ),
        person,
      );
    if (n % 3 === 2) {
      if ((await changeStatus("cancelled"))?.status === 200) this.#cancelledCount++;
      return;
    }
    await changeStatus("delivered", this.#fixture.tradesperson);
    if ((await changeStatus("completed"))?.status === 200) this.#completedCount++;
  }
}

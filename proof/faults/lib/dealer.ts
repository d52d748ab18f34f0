/** A simulated customer who repeatedly requests a quote, accepts the offer and pays, then cancels or completes the job. */
import { CARD } from "../../world/paying.ts";
import type { Settled } from "./house.ts";
import { Inhabitant } from "./inhabitant.ts";

const HOUR_MS = 3_600_000;
/** The lead time in hours, so that nothing booked starts during the run. */
const FIRST = 48;

export class Dealer extends Inhabitant {
  readonly #settled: Settled;
  readonly #since = Math.ceil(Date.now() / HOUR_MS) + FIRST;
  #begun = 0;
  #done = 0;
  #back = 0;

  constructor(settled: Settled, urlOf: () => string) {
    super(settled, urlOf);
    this.#settled = settled;
    this.live(() => this.#deal(this.#begun++));
  }

  get told(): string {
    return `${this.#done} of ${this.#begun} jobs done, ${this.#back} called off`;
  }

  async #deal(n: number): Promise<void> {
    const { listing, pat } = this.#settled;
    const key = (verb: string) => ({ "idempotency-key": `${verb}-${listing.id}-${n}` });
    const asked = { listingId: listing.id, description: `Windows, the ${n}th time.` };
    const quote = await this.insist((rest) => rest.post("/quotes", asked, key("ask")));
    if (quote?.status !== 201) return;
    const path = `/quotes/${quote.body.id}`;
    const [from, to] = [n, n + 1].map((hour) =>
      new Date((this.#since + hour) * HOUR_MS).toISOString(),
    );
    const offer = { lines: [{ text: "Six windows", amount: 8_000 }], from, to };
    await this.insist((rest) => rest.post(`${path}/offers`, offer, key("offer")), pat);
    const accepted = await this.insist((rest) =>
      rest.post(`${path}/accept`, { offerVersion: 1 }, key("accept")),
    );
    if (accepted?.status !== 200) return;
    const payUrl = await this.payPageOf(quote.body.id);
    if (payUrl === undefined) return;
    await fetch(payUrl, {
      method: "POST",
      body: new URLSearchParams({ number: CARD.good, do: "pay" }),
    });
    await this.#work(accepted.body.jobId, n);
  }

  async #work(jobId: string, n: number): Promise<void> {
    const booked = await this.insist(async (rest) => {
      const answer = await rest.get(`/jobs/${jobId}`);
      return answer.body?.status === "payment_pending"
        ? { ...answer, status: 503 }
        : answer;
    });
    if (booked?.body.status !== "booked") return;
    const step = (to: string, person = this.#settled.olga) =>
      this.insist(
        (rest) =>
          rest.post(
            `/jobs/${jobId}/transitions`,
            { to },
            { "idempotency-key": `${to}-${jobId}` },
          ),
        person,
      );
    if (n % 3 === 2) {
      if ((await step("cancelled"))?.status === 200) this.#back++;
      return;
    }
    await step("delivered", this.#settled.pat);
    if ((await step("completed"))?.status === 200) this.#done++;
  }
}

/** A simulated user who books the court hour after hour, pays at the provider, and cancels every third booking. */
import type { Sandbox } from "../../../sandbox/server.ts";
import { CARD } from "../../world/paying.ts";
import type { Settled } from "./house.ts";
import { Inhabitant } from "./inhabitant.ts";

const HOUR_MS = 3_600_000;
/** The lead time in hours, so that nothing booked starts during the run. */
const FIRST = 48;
/** Test cards whose payments all succeed eventually, each by a different path. */
const CARDS = [CARD.good, CARD.twice, CARD.breaks, CARD.late] as const;

export class Guest extends Inhabitant {
  readonly #sandbox: Sandbox;
  readonly #courtId: string;
  readonly #since = Math.ceil(Date.now() / HOUR_MS) + FIRST;
  #booked = 0;
  #paid = 0;
  #back = 0;

  constructor(sandbox: Sandbox, settled: Settled, urlOf: () => string) {
    super(settled, urlOf);
    this.#sandbox = sandbox;
    this.#courtId = settled.court.id;
    this.live(() => this.#play(this.#booked++));
  }

  get told(): string {
    return `${this.#paid} of ${this.#booked} bookings paid, ${this.#back} taken back`;
  }

  /** Also true while the provider has webhooks to deliver. */
  override get isBusy(): boolean {
    return super.isBusy || this.#sandbox.webhooks.isTelling;
  }

  async #play(n: number): Promise<void> {
    const [from, to] = [n, n + 1].map((hour) =>
      new Date((this.#since + hour) * HOUR_MS).toISOString(),
    );
    const asked = { resourceId: this.#courtId, from, to };
    const key = (verb: string) => ({
      "idempotency-key": `${verb}-${this.#courtId}-${n}`,
    });
    const booking = await this.insist((rest) =>
      rest.post("/bookings", asked, key("book")),
    );
    if (booking?.status !== 201) return;
    const { id } = booking.body;
    const payUrl = await this.payPageOf(id);
    if (payUrl === undefined) return;
    const number = CARDS[n % CARDS.length] ?? CARD.good;
    await fetch(payUrl, {
      method: "POST",
      body: new URLSearchParams({ number, do: "pay" }),
    });
    this.#paid++;
    if (n % 3 !== 2) return;
    const cancelled = await this.insist((rest) =>
      rest.post(`/bookings/${id}/cancel`, {}, key("cancel")),
    );
    if (cancelled?.status === 200) this.#back++;
  }
}

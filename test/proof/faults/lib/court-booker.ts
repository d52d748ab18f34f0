/**
 * A simulated user who books a sports court for one hour after another, pays by card, and cancels every third booking.
 */

import { CARD } from "#harness/paying";
import type { Sandbox } from "../../../../cli/sandbox/server.ts";
import type { BuildingFixture } from "./fixture.ts";
import { SimulatedUser } from "./simulated-user.ts";

const HOUR_MS = 3_600_000;
/** The first booking is this many hours ahead, so that no booking starts during the run. */
const LEAD_HOURS = 48;
/**
 * Test cards of the payment sandbox. Each card makes the sandbox behave differently, but every payment succeeds in the
 * end.
 */
const CARDS = [CARD.good, CARD.twice, CARD.breaks, CARD.late] as const;

export class CourtBooker extends SimulatedUser {
  readonly #sandbox: Sandbox;
  readonly #courtId: string;
  readonly #firstHour = Math.ceil(Date.now() / HOUR_MS) + LEAD_HOURS;
  #bookingCount = 0;
  #paidCount = 0;
  #cancelledCount = 0;

  constructor(sandbox: Sandbox, fixture: BuildingFixture, getUrl: () => string) {
    super(fixture, getUrl);
    this.#sandbox = sandbox;
    this.#courtId = fixture.court.id;
    this.repeatAction(() => this.#bookAndPay(this.#bookingCount++));
  }

  get summary(): string {
    return `${this.#paidCount} of ${this.#bookingCount} bookings paid, ${this.#cancelledCount} taken back`;
  }

  /** Whether a booking is in progress, or the payment sandbox still has webhooks to deliver. */
  override get isBusy(): boolean {
    return super.isBusy || this.#sandbox.webhooks.isTelling;
  }

  async #bookAndPay(n: number): Promise<void> {
    const [from, to] = [n, n + 1].map((hour) =>
      new Date((this.#firstHour + hour) * HOUR_MS).toISOString(),
    );
    const bookingRequest = { resourceId: this.#courtId, from, to };
    const keyHeader = (verb: string) => ({
      "idempotency-key": `${verb}-${this.#courtId}-${n}`,
    });
    const booking = await this.sendWithRetries((rest) =>
      rest.post("/bookings", bookingRequest, keyHeader("book")),
    );
    if (booking?.status !== 201) return;
    const { id } = booking.body;
    const payUrl = await this.fetchPayUrl(id);
    if (payUrl === undefined) return;
    const cardNumber = CARDS[n % CARDS.length] ?? CARD.good;
    await fetch(payUrl, {
      method: "POST",
      body: new URLSearchParams({ number: cardNumber, do: "pay" }),
    });
    this.#paidCount++;
    if (n % 3 !== 2) return;
    const cancelled = await this.sendWithRetries((rest) =>
      rest.post(`/bookings/${id}/cancel`, {}, keyHeader("cancel")),
    );
    if (cancelled?.status === 200) this.#cancelledCount++;
  }
}

/** A simulated resident who files one ticket after another, retrying each with the same idempotency key. */
import type { Settled } from "./house.ts";
import { Inhabitant } from "./inhabitant.ts";
import type { Ledger, WriteState } from "./ledger.ts";

export class Resident extends Inhabitant {
  readonly #ledger: Ledger;
  readonly #unitId: string;
  #tickets = 0;

  constructor(ledger: Ledger, settled: Settled, urlOf: () => string) {
    super(settled, urlOf);
    this.#ledger = ledger;
    this.#unitId = settled.house.unitId;
    this.live(() => this.#write(ledger.nextNumber()));
  }

  get told(): string {
    return `${this.#tickets} tickets, asked for again ${this.repeats} times`;
  }

  async #write(n: number): Promise<void> {
    const ticket = {
      unitId: this.#unitId,
      category: "plumbing",
      title: `Leaking tap #${n}`,
      description: "It drips, day and night.",
    };
    const answer = await this.insist((rest) =>
      rest.post("/tickets", ticket, { "idempotency-key": `ticket-${n}` }),
    );
    const state: WriteState =
      answer === undefined ? "uncertain" : answer.status === 201 ? "accepted" : "refused";
    if (state === "accepted") this.#tickets++;
    this.#ledger.record({ owner: "tickets", eventType: "ticket.created", n, state });
  }
}

/** A simulated resident who files one ticket after another, retrying each with the same idempotency key. */
import type { BuildingFixture } from "./fixture.ts";
import { SimulatedUser } from "./simulated-user.ts";
import type { WriteLog, WriteState } from "./write-log.ts";

export class Resident extends SimulatedUser {
  readonly #writeLog: WriteLog;
  readonly #unitId: string;
  #ticketCount = 0;

  constructor(writeLog: WriteLog, fixture: BuildingFixture, getUrl: () => string) {
    super(fixture, getUrl);
    this.#writeLog = writeLog;
    this.#unitId = fixture.house.unitId;
    this.repeatAction(() => this.#fileTicket(writeLog.nextNumber()));
  }

  get summary(): string {
    return `${this.#ticketCount} tickets, asked for again ${this.retryCount} times`;
  }

  async #fileTicket(n: number): Promise<void> {
    const ticket = {
      unitId: this.#unitId,
      category: "plumbing",
      title: `Leaking tap #${n}`,
      description: "It drips, day and night.",
    };
    const response = await this.sendWithRetries((rest) =>
      rest.post("/tickets", ticket, { "idempotency-key": `ticket-${n}` }),
    );
    const state: WriteState =
      response === undefined
        ? "uncertain"
        : response.status === 201
          ? "accepted"
          : "refused";
    if (state === "accepted") this.#ticketCount++;
    this.#writeLog.record({ owner: "tickets", eventType: "ticket.created", n, state });
  }
}

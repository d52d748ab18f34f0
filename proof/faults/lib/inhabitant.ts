/** A simulated user who performs one action at a time, and retries each request until it is answered. */
import { setTimeout as delay } from "node:timers/promises";
import { type Answer, type Person, Rest } from "../../world/product.ts";
import { within } from "../../world/waits.ts";
import type { Settled } from "./house.ts";

/** The pause between actions, which lets the effects of each finish. */
const PAUSE_MS = 1_000;
const AGAIN_MS = 400;
/** How long the last request is retried, since the servers may still be restarting. */
const PATIENCE_MS = 30_000;
const ANSWER_MS = 15_000;

export class Inhabitant {
  readonly #settled: Settled;
  readonly #urlOf: () => string;
  #living: Promise<void> = Promise.resolve();
  #leavesAt = Number.POSITIVE_INFINITY;
  #repeats = 0;
  #isHeld = false;
  #isAsking = false;

  /** `urlOf`: the gateway that the next request goes to. */
  constructor(settled: Settled, urlOf: () => string) {
    this.#settled = settled;
    this.#urlOf = urlOf;
  }

  /** Starts no more actions, and retries the current one for at most `patienceMs`. */
  async stop(patienceMs = PATIENCE_MS): Promise<void> {
    this.#leavesAt = Math.min(this.#leavesAt, performance.now() + patienceMs);
    await this.#living;
  }

  /** Starts no new action until `goOn`. */
  hold(): void {
    this.#isHeld = true;
  }
  goOn(): void {
    this.#isHeld = false;
  }
  /** Whether an action is in progress. */
  get isBusy(): boolean {
    return this.#isAsking;
  }
  get repeats(): number {
    return this.#repeats;
  }

  protected live(act: () => Promise<void>): void {
    const living = async (): Promise<void> => {
      while (this.#leavesAt === Number.POSITIVE_INFINITY) {
        this.#isAsking = !this.#isHeld;
        if (this.#isAsking) await act();
        this.#isAsking = false;
        await delay(PAUSE_MS);
      }
    };
    this.#living = living();
  }

  /**
   * Retries a request.
   * @param person defaults to the resident
   * @returns the first definitive response; undefined on timeout
   */
  protected async insist(
    ask: (rest: Rest) => Promise<Answer>,
    person = this.#settled.olga,
  ): Promise<Answer | undefined> {
    for (;;) {
      const answer = await within(
        ANSWER_MS,
        ask(new Rest(this.#urlOf()).as(person)),
      ).catch(() => undefined);
      if (answer && isSettled(answer)) return answer;
      if (performance.now() > this.#leavesAt) return undefined;
      // A long run outlives the token.
      if (answer?.status === 401) await this.#logIn(person);
      this.#repeats++;
      await delay(AGAIN_MS);
    }
  }

  /**
   * Waits for the subject's payment, which is created asynchronously.
   * @returns its checkout URL; undefined if it can no longer be paid, or on timeout
   */
  protected async payPageOf(subjectId: string): Promise<string | undefined> {
    const found = await this.insist(async (rest) => {
      const answer = await rest.get(`/payments?subjectId=${subjectId}`);
      return answer.status === 200 && answer.body.items.length === 0
        ? { ...answer, status: 503 }
        : answer;
    });
    const paymentId = found?.body.items?.[0]?.id;
    if (paymentId === undefined) return undefined;
    const begun = await this.insist((rest) =>
      rest.post(`/payments/${paymentId}/confirm`),
    );
    return begun?.body.payUrl ?? undefined;
  }

  async #logIn(person: Person): Promise<void> {
    const { token } = await new Rest(this.#urlOf())
      .login(person.email, person.password)
      .catch(() => person);
    person.token = token;
  }
}

/** Whether a response is definitive. 5xx, 401 (expired token), 408, 429 and an idempotency key still in use are retried. */
export const isSettled = ({ status, body }: Answer): boolean =>
  status < 500 &&
  ![401, 408, 429].includes(status) &&
  body?.code !== "IDEMPOTENCY_KEY_IN_USE";

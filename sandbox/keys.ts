/** Idempotency keys. Like Stripe, the sandbox repeats the first answer for a day, even a failure. */
const KEPT_MS = 24 * 3_600_000;

export type Answer = [status: number, value: object];

export class Keys {
  readonly #answers = new Map<string, { answer: Answer; until: number }>();
  readonly #clock: () => Date;

  constructor(clock: () => Date) {
    this.#clock = clock;
  }

  find(key: string): Answer | undefined {
    const known = this.#answers.get(key);
    return known && known.until > this.#clock().getTime() ? known.answer : undefined;
  }

  keep(key: string, answer: Answer): void {
    if (key !== "")
      this.#answers.set(key, { answer, until: this.#clock().getTime() + KEPT_MS });
  }
}

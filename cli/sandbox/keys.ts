/**
 * How long the sandbox remembers an idempotency key. Like Stripe, it repeats the key's first response for a day, even
 * if that response was a failure.
 */
const KEY_LIFETIME_MS = 24 * 3_600_000;

export type ApiResponse = [status: number, value: object];

export class IdempotencyKeys {
  readonly #responses = new Map<string, { response: ApiResponse; expiresAt: number }>();
  readonly #clock: () => Date;

  constructor(clock: () => Date) {
    this.#clock = clock;
  }

  find(key: string): ApiResponse | undefined {
    const entry = this.#responses.get(key);
    return entry && entry.expiresAt > this.#clock().getTime()
      ? entry.response
      : undefined;
  }

  save(key: string, response: ApiResponse): void {
    if (key !== "")
      this.#responses.set(key, {
        response,
        expiresAt: this.#clock().getTime() + KEY_LIFETIME_MS,
      });
  }
}

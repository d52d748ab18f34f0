/**
 * Keeps a user logged in, because a benchmark may run longer than an access token is valid. The token is refreshed
 * early, so that the measurement includes neither a 401 response nor a login with its slow password hash.
 */
import type { Person, Rest } from "#harness/product";

/** An access token is refreshed after five minutes, which is a third of its lifetime. */
const REFRESH_AFTER_MS = 300_000;

export class TokenRefresher {
  readonly #rest: Rest;
  #refreshToken: string;
  #token: Promise<string>;
  #refreshedAt = performance.now();

  constructor(rest: Rest, { token, refreshToken }: Person) {
    this.#rest = rest;
    this.#refreshToken = refreshToken;
    this.#token = Promise.resolve(token);
  }

  /** Returns an access token that stays valid for several minutes. */
  token(): Promise<string> {
    if (performance.now() - this.#refreshedAt > REFRESH_AFTER_MS) {
      this.#refreshedAt = performance.now();
      this.#token = this.#refresh();
    }
    return this.#token;
  }

  async #refresh(): Promise<string> {
    const { body } = await this.#rest.ok(
      200,
      this.#rest.post("/auth/refresh", { refreshToken: this.#refreshToken }),
    );
    this.#refreshToken = body.refreshToken;
    return body.accessToken;
  }
}

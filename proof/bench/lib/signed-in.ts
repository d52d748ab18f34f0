/**
 * Keeps a person signed in, because a benchmark may outlast an access token. The token is renewed early, so that no
 * 401 and no log-in (argon2) is measured.
 */
import type { Person, Rest } from "../../world/product.ts";

/** A token is renewed after a third of its lifetime. */
const RENEW_MS = 300_000;

export class SignedIn {
  readonly #rest: Rest;
  #refreshToken: string;
  #token: Promise<string>;
  #since = performance.now();

  constructor(rest: Rest, { token, refreshToken }: Person) {
    this.#rest = rest;
    this.#refreshToken = refreshToken;
    this.#token = Promise.resolve(token);
  }

  /** Returns an access token that stays valid for several minutes. */
  token(): Promise<string> {
    if (performance.now() - this.#since > RENEW_MS) {
      this.#since = performance.now();
      this.#token = this.#renewed();
    }
    return this.#token;
  }

  async #renewed(): Promise<string> {
    const { body } = await this.#rest.ok(
      200,
      this.#rest.post("/auth/refresh", { refreshToken: this.#refreshToken }),
    );
    this.#refreshToken = body.refreshToken;
    return body.accessToken;
  }
}

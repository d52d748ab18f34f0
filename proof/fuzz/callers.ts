/** The users who send the requests. Each logs in again if a request has ended their session. */
import { ACTORS, type ActorName, type House, seedHouse } from "../world/matrix.ts";
import type { Person, Rest } from "../world/product.ts";

const GARBAGE = "eyJhbGciOiJub25lIn0.e30.";

const [, ...ROLES] = ACTORS;
const MOST_TRIES = 3;

/** Resets login throttling. Failed fuzz logins would lock out these users too, since all share one address. */
export type ForgetTries = () => Promise<unknown>;

export class Callers {
  readonly house: House;
  readonly #rest: Rest;
  readonly #people = new Map<string, Person>();
  readonly #renewing = new Map<string, Promise<void>>();

  readonly #forgetTries: ForgetTries;

  private constructor(rest: Rest, house: House, forgetTries: ForgetTries) {
    this.#rest = rest;
    this.house = house;
    this.#forgetTries = forgetTries;
  }

  static async moveIn(rest: Rest, forgetTries: ForgetTries): Promise<Callers> {
    const house = await seedHouse(rest, await rest.admin());
    const callers = new Callers(rest, house, forgetTries);
    // Separate users keep the fixture's own users unchanged.
    await Promise.all(ROLES.map((role) => callers.#replace(role)));
    return callers;
  }

  tokenOf = (caller: string): string | undefined =>
    caller === "garbage" ? GARBAGE : this.#people.get(caller)?.token;

  /** Waits for the caller's pending login, since requests sent meanwhile would only get 401. */
  ready = (caller: string): Promise<void> =>
    this.#renewing.get(caller) ?? Promise.resolve();

  /** Renews the session after a previously valid token got a 401. */
  renewed(caller: string, token: string | undefined): Promise<void> {
    if (caller === "garbage" || token === undefined || this.tokenOf(caller) !== token)
      return Promise.resolve();
    const running =
      this.#renewing.get(caller) ??
      this.#renew(caller).finally(() => this.#renewing.delete(caller));
    this.#renewing.set(caller, running);
    return running;
  }

  /** Logs in again, or replaces a user who was deleted or whose password has changed. */
  async #renew(caller: string): Promise<void> {
    const { email, password } = this.#people.get(caller) as Person;
    await this.#forgetTries();
    try {
      this.#people.set(caller, await this.#rest.login(email, password));
    } catch {
      await this.#replace(caller as Exclude<ActorName, "anonymous">);
    }
  }

  async #replace(role: Exclude<ActorName, "anonymous">): Promise<void> {
    for (let tries = 1; ; tries++)
      try {
        await this.#forgetTries();
        // Another fuzz request may end the admin session that creates users, even midway.
        Object.assign(this.house.admin, await this.#rest.admin());
        this.#people.set(role, await this.house.another(role));
        return;
      } catch (error) {
        if (tries === MOST_TRIES) throw error;
      }
  }
}

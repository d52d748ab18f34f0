/**
 * The users who send the fuzzer's requests, one for each role. A user logs in again if a request has ended their
 * session.
 */
import {
  ACTORS,
  type ActorName,
  type MatrixFixture,
  seedMatrixFixture,
} from "#harness/matrix";
import type { Person, Rest } from "#harness/product";

const INVALID_TOKEN = "eyJhbGciOiJub25lIn0.e30.";

const [, ...ROLES] = ACTORS;
const MAX_ATTEMPTS = 3;

/**
 * Resets the limits on failed logins. Otherwise the fuzzer's random logins would lock out its real users too, because
 * all requests come from one IP address.
 */
export type ResetLoginLimits = () => Promise<unknown>;

export class Callers {
  readonly house: MatrixFixture;
  readonly #rest: Rest;
  readonly #usersByRole = new Map<string, Person>();
  readonly #pendingLogins = new Map<string, Promise<void>>();

  readonly #resetLoginLimits: ResetLoginLimits;

  private constructor(
    rest: Rest,
    house: MatrixFixture,
    resetLoginLimits: ResetLoginLimits,
  ) {
    this.#rest = rest;
    this.house = house;
    this.#resetLoginLimits = resetLoginLimits;
  }

  static async create(rest: Rest, resetLoginLimits: ResetLoginLimits): Promise<Callers> {
    const house = await seedMatrixFixture(rest, await rest.admin());
    const callers = new Callers(rest, house, resetLoginLimits);
    // Creates a new user for each role, so that random requests don't change the users that the test building was set
    // up with.
    await Promise.all(ROLES.map((role) => callers.#createUser(role)));
    return callers;
  }

  getToken = (caller: string): string | undefined =>
    caller === "garbage" ? INVALID_TOKEN : this.#usersByRole.get(caller)?.token;

  /**
   * Waits until the caller's pending login has finished, because requests that are sent before that would only get 401.
   */
  waitForLogin = (caller: string): Promise<void> =>
    this.#pendingLogins.get(caller) ?? Promise.resolve();

  /**
   * Logs the caller in again after `token` got a 401. It does nothing if that token was never valid or is already
   * replaced.
   */
  renewSession(caller: string, token: string | undefined): Promise<void> {
    if (caller === "garbage" || token === undefined || this.getToken(caller) !== token)
      return Promise.resolve();
    const login =
      this.#pendingLogins.get(caller) ??
      this.#logInAgain(caller).finally(() => this.#pendingLogins.delete(caller));
    this.#pendingLogins.set(caller, login);
    return login;
  }

  /**
   * Logs the user in again. If that fails, a new user takes the role, because a request may have deleted the user or
   * changed the password.
   */
  async #logInAgain(caller: string): Promise<void> {
    const { email, password } = this.#usersByRole.get(caller) as Person;
    await this.#resetLoginLimits();
    try {
      this.#usersByRole.set(caller, await this.#rest.login(email, password));
    } catch {
      await this.#createUser(caller as Exclude<ActorName, "anonymous">);
    }
  }

  async #createUser(role: Exclude<ActorName, "anonymous">): Promise<void> {
    for (let attempt = 1; ; attempt++)
      try {
        await this.#resetLoginLimits();
        // Logs the administrator in before each attempt, because a concurrent fuzz request may end that session at any
        // time.
        Object.assign(this.house.admin, await this.#rest.admin());
        this.#usersByRole.set(role, await this.house.another(role));
        return;
      } catch (error) {
        if (attempt === MAX_ATTEMPTS) throw error;
      }
  }
}

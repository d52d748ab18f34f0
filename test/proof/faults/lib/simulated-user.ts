/**
 * The base class of the simulated users. A user performs one action at a time, and retries each request until it gets a
 * final response.
 */
import { setTimeout as delay } from "node:timers/promises";
import { type ApiResponse, type Person, Rest } from "#harness/product";
import { withDeadline } from "#harness/waits";
import type { BuildingFixture } from "./fixture.ts";

/** The pause between two actions of a user, in which the system can finish the work that the first action caused. */
const PAUSE_MS = 1_000;
const RETRY_DELAY_MS = 400;
/** How long a user still retries a request after `stop`, because the servers may still be restarting. */
const STOP_TIMEOUT_MS = 30_000;
const REQUEST_TIMEOUT_MS = 15_000;

export class SimulatedUser {
  readonly #fixture: BuildingFixture;
  readonly #getUrl: () => string;
  #actionLoop: Promise<void> = Promise.resolve();
  #stopDeadline = Number.POSITIVE_INFINITY;
  #retryCount = 0;
  #isPaused = false;
  #isActing = false;

  /** Creates a user who sends each request to the gateway whose URL `getUrl` returns. */
  constructor(fixture: BuildingFixture, getUrl: () => string) {
    this.#fixture = fixture;
    this.#getUrl = getUrl;
  }

  /** Starts no more actions, and waits for the current action. Its requests are retried for at most `timeoutMs`. */
  async stop(timeoutMs = STOP_TIMEOUT_MS): Promise<void> {
    this.#stopDeadline = Math.min(this.#stopDeadline, performance.now() + timeoutMs);
    await this.#actionLoop;
  }

  /** Starts no new action until `resume` is called. */
  pause(): void {
    this.#isPaused = true;
  }
  resume(): void {
    this.#isPaused = false;
  }
  /** Whether an action is in progress. */
  get isBusy(): boolean {
    return this.#isActing;
  }
  get retryCount(): number {
    return this.#retryCount;
  }

  protected repeatAction(act: () => Promise<void>): void {
    const runLoop = async (): Promise<void> => {
      while (this.#stopDeadline === Number.POSITIVE_INFINITY) {
        this.#isActing = !this.#isPaused;
        if (this.#isActing) await act();
        this.#isActing = false;
        await delay(PAUSE_MS);
      }
    };
    this.#actionLoop = runLoop();
  }

  /**
   * Sends a request, and repeats it after network errors and temporary failures such as 503.
   * @param person the user who sends the request; by default the resident
   * @returns the first final response, or undefined if there was none by the deadline that `stop` has set
   */
  protected async sendWithRetries(
    send: (rest: Rest) => Promise<ApiResponse>,
    person = this.#fixture.resident,
  ): Promise<ApiResponse | undefined> {
    for (;;) {
      const response = await withDeadline(
        REQUEST_TIMEOUT_MS,
        send(new Rest(this.#getUrl()).as(person)),
      ).catch(() => undefined);
      if (response && isFinalResponse(response)) return response;
      if (performance.now() > this.#stopDeadline) return undefined;
      // The access token expires during a long run, so the user logs in again.
      if (response?.status === 401) await this.#logIn(person);
      this.#retryCount++;
      await delay(RETRY_DELAY_MS);
    }
  }

  /**
   * Waits until the payment for a booking, quote or invoice has been created in the background, and then confirms it.
   * @returns the URL of the checkout page, or undefined if the payment can't be paid any more or the user has stopped
   */
  protected async fetchPayUrl(subjectId: string): Promise<string | undefined> {
    const paymentList = await this.sendWithRetries(async (rest) => {
      const response = await rest.get(`/payments?subjectId=${subjectId}`);
      return response.status === 200 && response.body.items.length === 0
        ? { ...response, status: 503 }
        : response;
    });
    const paymentId = paymentList?.body.items?.[0]?.id;
    if (paymentId === undefined) return undefined;
    const confirmation = await this.sendWithRetries((rest) =>
      rest.post(`/payments/${paymentId}/confirm`),
    );
    return confirmation?.body.payUrl ?? undefined;
  }

  async #logIn(person: Person): Promise<void> {
    const { token } = await new Rest(this.#getUrl())
      .login(person.email, person.password)
      .catch(() => person);
    person.token = token;
  }
}

/**
 * Returns whether a response is final. 5xx, 401 (expired token), 408, 429 and an idempotency key that is still in use
 * are temporary, so the request should be retried.
 */
export const isFinalResponse = ({ status, body }: ApiResponse): boolean =>
  body?.code === "WRONG_CREDENTIALS" ||
  (status < 500 &&
    ![401, 408, 429].includes(status) &&
    body?.code !== "IDEMPOTENCY_KEY_IN_USE");

/**
 * Extends the time for which MongoDB keeps a snapshot readable (`minSnapshotHistoryWindowInSeconds`, 300 by default),
 * so that a long backup can finish. The value is raised in small steps, so that a killed backup doesn't leave a large
 * value behind, and is reset at the end. If the MongoDB user lacks the role `hostManager`, the backup must finish
 * within the existing window.
 */
import { type Db, MongoServerError } from "mongodb";
import { isUnauthorized } from "#backbone/support";
import { say } from "../terminal/say.ts";

const PARAMETER = "minSnapshotHistoryWindowInSeconds";
/**
 * MongoDB's history window is the time for which it keeps a snapshot readable. The backup regularly raises that window
 * to at least its own duration so far plus this margin.
 */
const MARGIN_SECONDS = 600;
const RAISE_INTERVAL_MS = 60_000;

export class HistoryWindow {
  readonly #admin: Db;
  readonly #originalSeconds: number;
  readonly #startedAt = performance.now();
  #timer: NodeJS.Timeout | undefined;
  #isRaised = false;

  private constructor(admin: Db, originalSeconds: number) {
    this.#admin = admin;
    this.#originalSeconds = originalSeconds;
  }

  static async open(admin: Db): Promise<HistoryWindow> {
    // If the user may not read the parameter, MongoDB's default value is assumed.
    const response = await admin
      .command({ getParameter: 1, [PARAMETER]: 1 })
      .catch(fallBackToDefault);
    const window = new HistoryWindow(admin, Number(response[PARAMETER]));
    await window.#raise();
    if (window.#isRaised)
      window.#timer = setInterval(
        () => void window.#raise().catch(() => {}),
        RAISE_INTERVAL_MS,
      );
    else
      say(
        `MongoDB's user may not set ${PARAMETER} (nor can a mongos), so the backup must finish within ${window.#originalSeconds} s`,
      );
    return window;
  }

  /**
   * The maximum duration of the backup, which is the time for which MongoDB keeps the snapshot readable. It is
   * undefined if there is no limit, because this object keeps extending that time.
   */
  get limitSeconds(): number | undefined {
    return this.#isRaised ? undefined : this.#originalSeconds;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    if (this.#isRaised) await this.#set(this.#originalSeconds);
  }

  async #raise(): Promise<void> {
    const elapsedSeconds = Math.ceil((performance.now() - this.#startedAt) / 1_000);
    try {
      await this.#set(Math.max(this.#originalSeconds, elapsedSeconds + MARGIN_SECONDS));
      this.#isRaised = true;
    } catch (error) {
      if (!isParameterDenied(error)) throw error;
    }
  }

  async #set(seconds: number): Promise<void> {
    await this.#admin.command({ setParameter: 1, [PARAMETER]: seconds });
  }
}

/** The error code that a mongos returns for the history window's parameter, which only a mongod has. */
const INVALID_OPTIONS = 72;
const DEFAULT_WINDOW_SECONDS = 300;

const isParameterDenied = (error: unknown): boolean =>
  error instanceof MongoServerError &&
  (isUnauthorized(error) || error.code === INVALID_OPTIONS);

function fallBackToDefault(error: unknown): Record<string, unknown> {
  if (!isParameterDenied(error)) throw error;
  return { [PARAMETER]: DEFAULT_WINDOW_SECONDS };
}

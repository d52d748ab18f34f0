/**
 * Extends the history that MongoDB keeps for snapshots (`minSnapshotHistoryWindowInSeconds`, default 300). It is raised
 * step by step during a backup, so that a killed one has little effect, and restored at the end. Without the role
 * `hostManager`, the backup must finish within the existing time.
 */
import { type Db, MongoServerError } from "mongodb";
import { isUnauthorized } from "#backbone/support";
import { say } from "../terminal/say.ts";

const PARAMETER = "minSnapshotHistoryWindowInSeconds";
/** Additional time at each step, in seconds. */
const AHEAD_S = 600;
const STEP_MS = 60_000;

export class HistoryWindow {
  readonly #admin: Db;
  readonly #before: number;
  readonly #since = performance.now();
  #timer: NodeJS.Timeout | undefined;
  #isRaised = false;

  private constructor(admin: Db, before: number) {
    this.#admin = admin;
    this.#before = before;
  }

  static async open(admin: Db): Promise<HistoryWindow> {
    // Without permission, assume MongoDB's default.
    const asked = await admin.command({ getParameter: 1, [PARAMETER]: 1 }).catch(unasked);
    const window = new HistoryWindow(admin, Number(asked[PARAMETER]));
    await window.#raise();
    if (window.#isRaised)
      window.#timer = setInterval(() => void window.#raise().catch(() => {}), STEP_MS);
    else
      say(
        `MongoDB's user may not set ${PARAMETER} (nor can a mongos), so the backup must finish within ${window.#before} s`,
      );
    return window;
  }

  /** Maximum duration of a backup in seconds. undefined: no limit. */
  get limit(): number | undefined {
    return this.#isRaised ? undefined : this.#before;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    if (this.#isRaised) await this.#set(this.#before);
  }

  async #raise(): Promise<void> {
    const elapsed = Math.ceil((performance.now() - this.#since) / 1_000);
    try {
      await this.#set(Math.max(this.#before, elapsed + AHEAD_S));
      this.#isRaised = true;
    } catch (error) {
      if (!isRefusal(error)) throw error;
    }
  }

  async #set(seconds: number): Promise<void> {
    await this.#admin.command({ setParameter: 1, [PARAMETER]: seconds });
  }
}

/** Returned by mongos, which does not have the parameter. */
const INVALID_OPTIONS = 72;
const DEFAULT_S = 300;

const isRefusal = (error: unknown): boolean =>
  error instanceof MongoServerError &&
  (isUnauthorized(error) || error.code === INVALID_OPTIONS);

function unasked(error: unknown): Record<string, unknown> {
  if (!isRefusal(error)) throw error;
  return { [PARAMETER]: DEFAULT_S };
}

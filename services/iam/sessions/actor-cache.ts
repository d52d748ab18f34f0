/**
 * Caches the user and roles of each access token for at most a second. A user's entries are dropped when their sessions
 * or roles change.
 */
import type { Actor } from "#shared/actor";

const TTL_MS = 1_000;
const MAX_ENTRIES = 10_000;

export class ActorCache {
  readonly #entries = new Map<string, { actor: Actor; until: number; readAt: Date }>();
  #invalidationCount = 0;

  /**
   * Returns the cached actor, or undefined if there is none or the entry has expired.
   * @param now the wall-clock time; it can jump backwards, so the entry also expires by `performance.now()`
   */
  get(token: string, now: Date): Actor | undefined {
    const entry = this.#entries.get(token);
    return entry && entry.until > performance.now() && +now - +entry.readAt < TTL_MS
      ? entry.actor
      : undefined;
  }

  /**
   * Calls `read`, and caches the result. The result is not cached if entries were invalidated during the read, because
   * it may then contain outdated permissions.
   */
  async load(token: string, now: Date, read: () => Promise<Actor>): Promise<Actor> {
    const [invalidationsBefore, until] = [
      this.#invalidationCount,
      performance.now() + TTL_MS,
    ];
    const actor = await read();
    if (invalidationsBefore !== this.#invalidationCount) return actor;
    if (this.#entries.size >= MAX_ENTRIES) this.#entries.clear();
    this.#entries.set(token, { actor, until, readAt: now });
    return actor;
  }

  clear(): void {
    this.#invalidationCount++;
    this.#entries.clear();
  }

  drop(userId: string): void {
    this.#invalidationCount++;
    for (const [token, { actor }] of this.#entries)
      if (actor.userId === userId) this.#entries.delete(token);
  }
}

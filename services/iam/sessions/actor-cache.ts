/** Results of `authenticate` are cached for at most a second, and cleared when a session or role changes. */
import type { Actor } from "#shared/actor";

const LIFE_MS = 1_000;
const MAX_ENTRIES = 10_000;

export class ActorCache {
  readonly #entries = new Map<string, { actor: Actor; until: number; readAt: Date }>();
  #changes = 0;

  /** @param now by the clock that lets tokens expire. It may jump back, so the monotonic one ends an entry too. */
  get(token: string, now: Date): Actor | undefined {
    const entry = this.#entries.get(token);
    return entry && entry.until > performance.now() && +now - +entry.readAt < LIFE_MS
      ? entry.actor
      : undefined;
  }

  /** A read that a change has overtaken may hold the old rights, and is not kept. */
  async load(token: string, now: Date, read: () => Promise<Actor>): Promise<Actor> {
    const [changes, until] = [this.#changes, performance.now() + LIFE_MS];
    const actor = await read();
    if (changes !== this.#changes) return actor;
    if (this.#entries.size >= MAX_ENTRIES) this.#entries.clear();
    this.#entries.set(token, { actor, until, readAt: now });
    return actor;
  }

  clear(): void {
    this.#changes++;
    this.#entries.clear();
  }

  drop(userId: string): void {
    this.#changes++;
    for (const [token, { actor }] of this.#entries)
      if (actor.userId === userId) this.#entries.delete(token);
  }
}

/**
 * Indexes the open streams of server-sent events by the audience keys of their users, such as `user:<id>` or
 * `staff:<building id>`. An event's recipients can then be found without checking every stream.
 */
import { type Audience, getAudienceAccess, isInAudience } from "#shared/access/audience";
import type { OpenStream } from "./open-stream.ts";

export class StreamsByAudience {
  readonly #byKey = new Map<string, Set<OpenStream>>();

  add(stream: OpenStream): void {
    for (const key of getAudienceAccess(stream.actor).keys) {
      this.#byKey.getOrInsert(key, new Set()).add(stream);
    }
  }

  remove(stream: OpenStream): void {
    for (const key of getAudienceAccess(stream.actor).keys) {
      const streams = this.#byKey.get(key);
      streams?.delete(stream);
      if (streams?.size === 0) this.#byKey.delete(key);
    }
  }

  getUserStreams(userId: string): readonly OpenStream[] {
    return [...(this.#byKey.get(`user:${userId}`) ?? [])];
  }

  findRecipients(entry: Audience): Set<OpenStream> {
    const candidates = entry.audience.flatMap((key) => [...(this.#byKey.get(key) ?? [])]);
    return new Set(
      candidates.filter(
        ({ actor }) =>
          entry.within === null || isInAudience(getAudienceAccess(actor), entry),
      ),
    );
  }
}

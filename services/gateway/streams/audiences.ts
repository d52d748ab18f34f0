/** Open streams by audience, so that an event costs only as much as it has recipients. */
import { type Audience, getAudienceAccess, isInAudience } from "#shared/access/audience";
import type { OpenStream } from "./open-stream.ts";

export class Audiences {
  readonly #byKey = new Map<string, Set<OpenStream>>();

  add(stream: OpenStream): void {
    for (const key of getAudienceAccess(stream.actor).keys) {
      const known = this.#byKey.get(key);
      if (known) known.add(stream);
      else this.#byKey.set(key, new Set([stream]));
    }
  }

  remove(stream: OpenStream): void {
    for (const key of getAudienceAccess(stream.actor).keys) {
      const known = this.#byKey.get(key);
      known?.delete(stream);
      if (known?.size === 0) this.#byKey.delete(key);
    }
  }

  of(userId: string): readonly OpenStream[] {
    return [...(this.#byKey.get(`user:${userId}`) ?? [])];
  }

  listenersOf(heard: Audience): Set<OpenStream> {
    const found = heard.audience.flatMap((key) => [...(this.#byKey.get(key) ?? [])]);
    return new Set(
      found.filter(
        ({ actor }) =>
          heard.within === null || isInAudience(getAudienceAccess(actor), heard),
      ),
    );
  }
}

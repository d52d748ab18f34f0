/**
 * Provides the mixin that creates a service's dependencies (`deps`), closes them, and passes them to its broadcast
 * handlers.
 */
import type { Service, ServiceSchema } from "moleculer";
import { asMixin } from "#backbone/support";
import type { DepsOf } from "#shared/contract";
import type { OptionalParts } from "./parts.ts";

interface ServiceWithDeps<S extends string> extends Service {
  deps: DepsOf<S>;
}

/**
 * Returns the mixin that creates and closes a service's dependencies. It must be last in `mixins`, because Moleculer
 * runs `created` hooks from right to left, and the other mixins need the dependencies.
 */
export const depsMixin = <S extends string>({
  deps,
  close,
  broadcasts = {},
}: OptionalParts<S>): Partial<ServiceSchema> =>
  asMixin({
    created(this: ServiceWithDeps<S>) {
      if (deps) this.deps = deps(this.broker);
    },
    async stopped(this: ServiceWithDeps<S>) {
      close?.(this.deps);
    },
    events: Object.fromEntries(
      Object.entries(broadcasts).map(([name, handleBroadcast]) => [
        name,
        function (this: ServiceWithDeps<S>, { params }: { params: unknown }) {
          return handleBroadcast(this.deps, params as never);
        },
      ]),
    ),
  });

/** Creates the service's declared `deps`. */
import type { Service, ServiceSchema } from "moleculer";
import { asMixin } from "#backbone/support";
import type { DepsOf } from "#shared/contract";
import type { Optional } from "./parts.ts";

interface WithDeps<S extends string> extends Service {
  deps: DepsOf<S>;
}

/** Must be the last mixin: `created` hooks run from right to left, and the others need its result. */
export const depsMixin = <S extends string>({
  deps,
  close,
  broadcasts = {},
}: Optional<S>): Partial<ServiceSchema> =>
  asMixin({
    created(this: WithDeps<S>) {
      if (deps) this.deps = deps(this.broker);
    },
    async stopped(this: WithDeps<S>) {
      close?.(this.deps);
    },
    events: Object.fromEntries(
      Object.entries(broadcasts).map(([name, hear]) => [
        name,
        function (this: WithDeps<S>, { params }: { params: unknown }) {
          return hear(this.deps, params as never);
        },
      ]),
    ),
  });

/** Keeps an idempotency key that was passed to one call from leaking into the caller's later calls. */
import type { Middleware } from "moleculer";
import { asMiddleware } from "../base/util/process/moleculer.ts";
import type { IdempotencyMeta } from "../idempotency.mixin.ts";
import type { Call } from "./calls.ts";

/**
 * Removes the idempotency key from the `meta` of a finished call. Moleculer merges that `meta` into the caller's, so
 * the caller's next call would otherwise send the same key.
 */
export const scopeIdempotencyKeys =
  (next: Call): Call =>
  (action, params, options) => {
    const call = next(action, params, options);
    const { ctx } = call;
    if (ctx && options?.parentCtx && options.meta && "idempotencyKey" in options.meta) {
      const removeKey = (): void => {
        const { idempotencyKey: _, ...metaWithoutKey }: IdempotencyMeta = ctx.meta;
        ctx.meta = metaWithoutKey;
      };
      call.then(removeKey, removeKey);
    }
    return call;
  };

/**
 * Creates a middleware that keeps an idempotency key passed to `ctx.call` from leaking into later calls. Add it to a
 * node without `backbone()`, such as a gateway. `backbone()` already includes it.
 */
export const idempotencyKeys = (): Middleware =>
  asMiddleware({ name: "IdempotencyKeys", call: scopeIdempotencyKeys });

/** Keeps an idempotency key with the call that it was given to. */
import type { Middleware } from "moleculer";
import type { IdempotencyMeta } from "../idempotency.mixin.ts";
import { asMiddleware } from "../util/process/moleculer.ts";
import type { Call } from "./calls.ts";

/** `ctx.call` merges the `meta` of a finished call into the caller's, whose next call would then have the same key. */
export const scopeKeys =
  (next: Call): Call =>
  (action, params, options) => {
    const call = next(action, params, options);
    const { ctx } = call;
    if (ctx && options?.parentCtx && options.meta && "idempotencyKey" in options.meta) {
      const removeKey = (): void => {
        const { idempotencyKey: _, ...others }: IdempotencyMeta = ctx.meta;
        ctx.meta = others;
      };
      call.then(removeKey, removeKey);
    }
    return call;
  };

/** For a node without `backbone()` whose actions pass keys to `ctx.call`. `backbone()` includes it. */
export const idempotencyKeys = (): Middleware =>
  asMiddleware({ name: "IdempotencyKeys", call: scopeKeys });

/** `this.transaction`: begins a transaction of the service, or joins the one in whose function it is called. */
import type { Context, Service } from "moleculer";
import type { GroupOptions } from "../outbox/store.ts";
import { findTxAttempt, type Tx } from "../outbox/transaction.ts";
import { noteCommit, storeOf } from "./idempotency-mixin.ts";
import { inScope, scopeOf } from "./scope.ts";

export function transaction<R>(
  service: Service,
  ctx: Context | null | undefined,
  work: (tx: Tx) => Promise<R>,
  options?: GroupOptions,
): Promise<R> {
  if (typeof work !== "function")
    return Promise.reject(
      new TypeError(
        `${service.name}: call this.transaction(ctx, async (tx) => …), with null as ctx outside of calls.`,
      ),
    );
  const scope = scopeOf(service);
  const call = ctx ?? scope.ctx;
  // A queue or a lock of the application may run one call's code in the scope of another.
  const outer = call === scope.ctx ? scope.tx : undefined;
  const attempt = findTxAttempt(outer);
  // A branch that outlives a failed attempt must fail too, because the next attempt repeats it.
  if (outer && attempt && !attempt.hasSucceeded)
    return attempt.nest(async () => work(outer));
  let last: Tx | undefined;
  const run = (tx: Tx): Promise<R> => {
    last = tx;
    return inScope({ service, ctx: call, tx }, () => work(tx));
  };
  return storeOf(service, ctx)
    .inTransaction(run, options)
    .then((result) => {
      if (!findTxAttempt(last)?.hasWritten) return result;
      findTxAttempt(scope.callerTx)?.noteCalleeCommit();
      if (call) noteCommit(call);
      return result;
    });
}

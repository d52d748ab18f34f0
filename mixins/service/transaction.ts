/** `this.transaction`: begins a transaction of the service, or joins the one in whose function it is called. */

import type { Context, Service } from "moleculer";
import { nameOf } from "../contracts/schema/checked-action.ts";
import { findKeyedStore } from "../idempotency.mixin.ts";
import { isPreload } from "../mongo/preloaded.ts";
import type { Tx } from "../outbox/begin-or-join.ts";
import type { GroupOptions } from "../outbox/store.ts";
import { warnOfUnknownOptions, warnOnce } from "../util/process/warnings.ts";
import { backboneOf, causeOf } from "./backbone-of-service.ts";

/** It returns the promise of an inner transaction as it is, which knows whether anybody waits for it. */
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
  if (options) checkOptions(`this.transaction of ${service.name}`, options);
  const store =
    findKeyedStore(service, ctx) ??
    backboneOf(service).store(nameOf(service), causeOf(service, ctx), ctx);
  return store.inTransaction(work, options);
}

function checkOptions(about: string, options: GroupOptions): void {
  warnOfUnknownOptions(about, options, ["group", "preload"]);
  const { group, preload } = options;
  if (preload && (group === undefined || !isPreload(preload)))
    warnOnce(
      "BACKBONE_UNKNOWN_OPTION",
      `${about} has a preload that saves nothing; remedy: give it a group, and ids by collection, as in { group: "orders", preload: { customers: id } }.`,
    );
}

/** Forwards to the service that owns the row. Its internal actions are in no contract. */

import type { FailedRow } from "#backbone/operations";
import { askInside } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { gatherFrom, publishersIn } from "../owners.ts";

export const listFailedRows = implement(
  "ops.listFailedRows",
  async ({ params, registry, call }) => {
    const { service: only, ...rest } = params;
    const { answers, unavailable } = await gatherFrom(
      publishersIn(registry, only),
      (service) =>
        askInside<{ items: FailedRow[] }>(call, `${service}.failedRows.list`, rest),
    );
    return { items: answers.flatMap(({ items }) => items), unavailable };
  },
);

export const retryFailedRow = implement(
  "ops.retryFailedRow",
  async ({ params, registry, call }) => {
    const { service, ...rest } = params;
    publishersIn(registry, service);
    const row = await askInside<FailedRow>(call, `${service}.failedRows.retry`, rest);
    // Optional: the relay's next sweep sends the row in any case.
    await call("relay.sweep", {}).catch(() => {});
    return row;
  },
);

export const discardFailedRow = implement(
  "ops.discardFailedRow",
  ({ params, registry, call }) => {
    const { service, ...rest } = params;
    publishersIn(registry, service);
    return askInside<FailedRow>(call, `${service}.failedRows.discard`, rest);
  },
);

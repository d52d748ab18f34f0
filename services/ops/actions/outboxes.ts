import type { ResultOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { outboxesIn } from "../owners.ts";

export const relays = implement("ops.relays", (asking) =>
  outboxesIn(asking).states<ResultOf<"relay.status">>(),
);

export const republish = implement("ops.republish", ({ params, now, ...asking }) =>
  outboxesIn(asking).republish(params, now),
);

export const listFailedRows = implement("ops.listFailedRows", ({ params, ...asking }) =>
  outboxesIn(asking).listFailed(params),
);

export const retryFailedRow = implement("ops.retryFailedRow", ({ params, ...asking }) =>
  outboxesIn(asking).retryFailed(params),
);

export const discardFailedRow = implement(
  "ops.discardFailedRow",
  ({ params, ...asking }) => outboxesIn(asking).discardFailed(params),
);

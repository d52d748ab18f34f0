import type { ResultOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { createOutboxClient } from "../owners.ts";

export const relays = implement("ops.relays", (context) =>
  createOutboxClient(context).states<ResultOf<"relay.status">>(),
);

export const republish = implement("ops.republish", ({ params, now, ...context }) =>
  createOutboxClient(context).republish(params, now),
);

export const listFailedRows = implement("ops.listFailedRows", ({ params, ...context }) =>
  createOutboxClient(context).listFailed(params),
);

export const retryFailedRow = implement("ops.retryFailedRow", ({ params, ...context }) =>
  createOutboxClient(context).retryFailed(params),
);

export const discardFailedRow = implement(
  "ops.discardFailedRow",
  ({ params, ...context }) => createOutboxClient(context).discardFailed(params),
);

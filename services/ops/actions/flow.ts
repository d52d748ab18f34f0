import type { Flow } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";

export const flow = implement("ops.flow", ({ call }) =>
  callInternal<Flow>(call, "relay.flow", {}),
);

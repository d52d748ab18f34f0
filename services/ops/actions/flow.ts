/** The relay keeps the installation's record, and answers these. */
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";

export const flow = implement("ops.flow", ({ call }) =>
  callInternal(call, "relay.flow", {}),
);

export const retire = implement("ops.retire", ({ call, params }) =>
  callInternal(call, "relay.retire", params),
);

/**
 * These actions only forward to the relay, because the relay keeps the record of the installation's services and
 * pauses.
 */
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";

export const flow = implement("ops.flow", ({ call }) =>
  callInternal(call, "relay.flow", {}),
);

export const pauses = implement("ops.pauses", ({ call, params }) =>
  callInternal(call, "relay.pauses", params),
);

export const pause = implement("ops.pause", ({ call, params }) =>
  callInternal(call, "relay.pause", params),
);

export const resume = implement("ops.resume", ({ call, params }) =>
  callInternal(call, "relay.resume", params),
);

export const retire = implement("ops.retire", ({ call, params }) =>
  callInternal(call, "relay.retire", params),
);

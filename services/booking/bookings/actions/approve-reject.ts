/** The actions with which a manager approves or rejects a booking that waits for approval. */

import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { changeBooking } from "../change.ts";
import { decideApproval } from "../decisions.ts";

export const approve = implement("booking.approve", (context) =>
  changeBooking(context, {
    id: context.params.id,
    isAllowed: ({ buildingId }) => isManagerOf(context.actor, buildingId),
    decide: (booking, now) => decideApproval(booking, "confirmed", null, now),
  }),
);

export const reject = implement("booking.reject", (context) =>
  changeBooking(context, {
    id: context.params.id,
    isAllowed: ({ buildingId }) => isManagerOf(context.actor, buildingId),
    decide: (booking, now) =>
      decideApproval(booking, "rejected", context.params.reason, now),
  }),
);

/** The actions with which a manager approves or rejects a booking that waits for approval. */

import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findBooking, findResource } from "../../repository.ts";
import { changeBooking } from "../change.ts";
import { approve as approveBooking, decideApproval } from "../decisions.ts";

export const approve = implement("booking.approve", async (context) => {
  const { params, actor, store } = context;
  const { resourceId } = await findBooking(store.db, params.id, actor);
  const resource = await findResource(store.db, resourceId, actor);
  return changeBooking(context, {
    id: params.id,
    isAllowed: ({ buildingId }) => isManagerOf(actor, buildingId),
    decide: (booking, now) => approveBooking(booking, resource, now),
  });
});

export const reject = implement("booking.reject", (context) =>
  changeBooking(context, {
    id: context.params.id,
    isAllowed: ({ buildingId }) => isManagerOf(context.actor, buildingId),
    decide: (booking, now) =>
      decideApproval(booking, "rejected", context.params.reason, now),
  }),
);

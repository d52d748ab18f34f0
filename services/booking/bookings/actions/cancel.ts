import { implement } from "#shared/domain/implement";
import { changeBooking } from "../change.ts";
import { cancel as decide } from "../decisions.ts";

export const cancel = implement("booking.cancel", (context) => {
  const { params, actor } = context;
  return changeBooking(context, {
    id: params.id,
    decide: (booking, now) => decide(booking, actor, params.reason, now),
  });
});

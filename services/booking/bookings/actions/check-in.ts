import { implement } from "#shared/domain/implement";
import { changeBooking } from "../change.ts";
import { checkIn as decide } from "../decisions.ts";

export const checkIn = implement("booking.checkIn", (context) =>
  changeBooking(context, { id: context.params.id, decide }),
);
